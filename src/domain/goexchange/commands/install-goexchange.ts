import { refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { runningNode, theNode } from '../../windows/commands/computer-checks.ts';
import { mustAdministerNode } from '../../windows/commands/logon-support.ts';
import { designate, judgeLicensing, type Licensing, licensingSchema } from './licensing.ts';

export interface InstallGoExchange extends Licensing {
  readonly type: 'installGoExchange';
}

/**
 * Installs GOexchange Server on a node and assigns it to one of the EVSs that the node hosts (GX-1, GX-43).
 */
export const installGoExchange: CommandSpec<InstallGoExchange> = {
  type: 'installGoExchange',
  schema: licensingSchema,
  place: 'GOexchange Setup ▸ Install',
  query(world, command) {
    const { node } = command;
    return (
      runningNode(world, node) ??
      mustAdministerNode(world, node, node) ??
      refuseIf(theNode(world, node).goexchange !== undefined, 'goexchange.installed', { node }) ??
      judgeLicensing(world, command)
    );
  },
  execute: designate,
};
