import type { CommandSpec } from '../../core/command-spec.ts';
import { idleAgent } from './agent-checks.ts';
import { designate, judgeLicensing, type Licensing, licensingSchema } from './licensing.ts';

export interface LicenseGoExchange extends Licensing {
  readonly type: 'licenseGoExchange';
}

/** Licenses a node anew: the only way to another virtual server, or to more mailboxes (GX-43, GX-50). */
export const licenseGoExchange: CommandSpec<LicenseGoExchange> = {
  type: 'licenseGoExchange',
  schema: licensingSchema,
  place: 'GOexchange ▸ server ▸ Licence Wizard',
  query: (world, command) => idleAgent(world, command.node) ?? judgeLicensing(world, command),
  execute: designate,
};
