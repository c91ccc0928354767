import { z } from 'zod/mini';
import { judge, must, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { addressConflict } from '../network.ts';
import { runningNode } from './computer-checks.ts';
import { connectionOf } from './connection-names.ts';

export interface SetConnectionEnabled {
  readonly type: 'setConnectionEnabled';
  readonly node: string;
  /** The LAN port name, such as `nic1`. */
  readonly adapter: string;
  readonly enabled: boolean;
}

/** Enables or disables a network connection. Windows ignores a disabled adapter even if it has a link. */
export const setConnectionEnabled: CommandSpec<SetConnectionEnabled> = {
  type: 'setConnectionEnabled',
  schema: () =>
    z.strictObject({
      node: z.string().check(z.minLength(1)),
      adapter: z.string().check(z.minLength(1)),
      enabled: z.boolean(),
    }),
  place: 'Network Connections ▸ connection ▸ Disable',
  query(world, command) {
    const { node, adapter, enabled } = command;
    const nic = connectionOf(world, command);
    return judge([
      () => runningNode(world, node),
      () => refuseIf(nic === undefined, 'connection.unknown', { node, adapter }),
      () => {
        const isSo = (must(nic).disabled !== true) === enabled;
        return refuseIf(isSo, enabled ? 'connection.alreadyEnabled' : 'connection.alreadyDisabled');
      },
    ]);
  },
  execute(tx, command) {
    const { disabled: _before, ...nic } = must(connectionOf(tx.world, command));
    const { node, enabled } = command;
    tx.put('nic', nic.id, enabled ? nic : { ...nic, disabled: true });
    tx.emit(enabled ? 'connection.enabled' : 'connection.disabled', nic.id, { node, connection: nic.name });
    if (!enabled || addressConflict(tx.world, nic) === null) return;
    const data = { node, connection: nic.name, address: nic.address };
    tx.emit('connection.addressConflict', nic.id, data, 'error'); // V-54
  },
};
