import { rejectIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { checkNodeRunning, getNodeByName } from '../../windows/commands/computer-checks.ts';
import { checkLocalAdmin } from '../../windows/commands/permission-checks.ts';
import {
  type LicensingFields,
  licenseAgentForEvs,
  licensingCommandSchema,
  validateLicensing,
} from './licensing.ts';

export interface InstallGoExchange extends LicensingFields {
  readonly type: 'installGoExchange';
}

/**
 * Installs GOexchange Server on a node and assigns it to one of the EVSs that the node hosts (GX-1, GX-43).
 */
export const installGoExchange: CommandSpec<InstallGoExchange> = {
  type: 'installGoExchange',
  schema: licensingCommandSchema,
  query(world, command) {
    const { node } = command;
    return (
      checkNodeRunning(world, node) ??
      checkLocalAdmin(world, node, node) ??
      rejectIf(getNodeByName(world, node).goexchange !== undefined, 'goexchange.installed', { node }) ??
      validateLicensing(world, command)
    );
  },
  execute: licenseAgentForEvs,
};
