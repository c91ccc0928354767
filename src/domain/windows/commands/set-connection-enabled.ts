import { z } from 'zod/mini';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { findConflictingNic } from '../network.ts';
import { checkNodeRunning } from './computer-checks.ts';
import { findConnectionByAdapter } from './connection-names.ts';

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
  query(world, command) {
    const { node, adapter, enabled } = command;
    const nic = findConnectionByAdapter(world, command);
    return runChecks([
      () => checkNodeRunning(world, node),
      () => rejectIf(nic === undefined, 'connection.unknown', { node, adapter }),
      () => {
        const isUnchanged = (assertDefined(nic).disabled !== true) === enabled;
        return rejectIf(isUnchanged, enabled ? 'connection.alreadyEnabled' : 'connection.alreadyDisabled');
      },
    ]);
  },
  execute(tx, command) {
    const { disabled: _before, ...nic } = assertDefined(findConnectionByAdapter(tx.world, command));
    const { node, enabled } = command;
    tx.put('nic', nic.id, enabled ? nic : { ...nic, disabled: true });
    tx.emit(enabled ? 'connection.enabled' : 'connection.disabled', nic.id, { node, connection: nic.name });
    if (!enabled || findConflictingNic(tx.world, nic) === null) return;
    const data = { node, connection: nic.name, address: nic.address };
    tx.emit('connection.addressConflict', nic.id, data, 'error'); // V-54
  },
};
