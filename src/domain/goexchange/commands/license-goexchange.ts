import type { CommandSpec } from '../../core/command-spec.ts';
import { checkAgentIdle } from './agent-checks.ts';
import {
  type LicensingFields,
  licenseAgentForEvs,
  licensingCommandSchema,
  validateLicensing,
} from './licensing.ts';

export interface LicenseGoExchange extends LicensingFields {
  readonly type: 'licenseGoExchange';
}

/**
 * Relicenses a node. This is the only way to change its designated EVS or raise its mailbox limit (GX-43,
 * GX-50).
 */
export const licenseGoExchange: CommandSpec<LicenseGoExchange> = {
  type: 'licenseGoExchange',
  schema: licensingCommandSchema,
  query: (world, command) => checkAgentIdle(world, command.node) ?? validateLicensing(world, command),
  execute: licenseAgentForEvs,
};
