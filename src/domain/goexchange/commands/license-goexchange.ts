import type { CommandSpec } from '../../core/command-spec.ts';
import { idleAgent } from './agent-checks.ts';
import { designate, judgeLicensing, type Licensing, licensingSchema } from './licensing.ts';

export interface LicenseGoExchange extends Licensing {
  readonly type: 'licenseGoExchange';
}

/**
 * Relicenses a node. This is the only way to change its designated EVS or raise its mailbox limit (GX-43,
 * GX-50).
 */
export const licenseGoExchange: CommandSpec<LicenseGoExchange> = {
  type: 'licenseGoExchange',
  schema: licensingSchema,
  place: 'GOexchange ▸ server ▸ License Wizard',
  query: (world, command) => idleAgent(world, command.node) ?? judgeLicensing(world, command),
  execute: designate,
};
