import { z } from 'zod/mini';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { checkNodeRunning, getNodeByName } from './computer-checks.ts';
import { checkTargetDiscovered, findIscsiTargetState, setIscsiTargetState } from './iscsi-support.ts';

export interface RemovePersistentTarget {
  readonly type: 'removePersistentTarget';
  readonly node: string;
  readonly target: string;
}

/** Removes a target from the persistent list. An active connection lasts until the next restart (T-18). */
export const removePersistentTarget: CommandSpec<RemovePersistentTarget> = {
  type: 'removePersistentTarget',
  schema: () =>
    z.strictObject({
      node: z.string().check(z.minLength(1)),
      target: z.string().check(z.minLength(1)),
    }),
  query: (world, { node, target }) =>
    runChecks([
      () => checkNodeRunning(world, node),
      () => checkTargetDiscovered(world, node, target),
      () =>
        rejectIf(findIscsiTargetState(world, node, target)?.persistent !== true, 'iscsi.notPersistent', {
          node,
          target,
        }),
    ]),
  execute(tx, { node, target }) {
    const row = getNodeByName(tx.world, node);
    const state = assertDefined(findIscsiTargetState(tx.world, node, target));
    setIscsiTargetState(tx, row, state.array, state.loggedOn ? { ...state, persistent: false } : null);
    tx.emit('target.forgotten', row.id, { node: row.name, target: tx.get('device', state.array).name });
  },
};
