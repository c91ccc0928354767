import { z } from 'zod/mini';
import { minutes } from '#kernel';
import { isNodeOperational } from '../cluster/connectivity.ts';
import { assertDefined, rejectIf, runChecks } from '../core/checks.ts';
import type { CommandSpec } from '../core/command-spec.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { scheduleDelegatedWork } from '../run/commands/ask-colleague.ts';
import type { DelegatedStep } from '../run/delegation/delegation.ts';
import { findDelegation } from '../run/delegation/delegation-state.ts';
import { isAnyNodeInTransition } from '../run/node-transitions.ts';
import { listClusterNodes } from '../windows/computers.ts';
import { findOpenChange, YEAR_SERVICE_PACK } from './changes.ts';
import type { ChangeKind } from './event-kinds.ts';
import { listNodes } from './threats.ts';

/** The time that the colleague allows for the node's groups to move away. */
const DRAIN_MS = minutes(1);

/** The changes that repeat one command on every node. */
const routineCommands: Partial<Record<ChangeKind, { readonly type: string; readonly pack?: number }>> = {
  windowsUpdates: { type: 'restartComputer' },
  servicePack: { type: 'installExchangeServicePack', pack: YEAR_SERVICE_PACK },
};

/** Returns the passive node that a colleague can update now. The trainee does the first node, and moves the users. */
export function findDelegableNode(world: World) {
  const change = world.year && findOpenChange(world);
  if (change === undefined || routineCommands[change.kind] === undefined) return undefined;
  const nodes = listClusterNodes(world);
  const isAtRest =
    findDelegation(world, change.id)?.state !== 'working' &&
    !isAnyNodeInTransition(world) &&
    nodes.every(({ id }) => isNodeOperational(world, id)) &&
    Object.keys(world.ledger.open).length === 0 &&
    !rows(world, 'job').some(({ state }) => state === 'running');
  if (!isAtRest || change.pendingNodes.length === nodes.length) return undefined;
  return listNodes(world, false).find(({ name }) => change.pendingNodes.includes(name));
}

const toStep = <T extends DelegatedStep['command']>(command: T, waitMs = 0): DelegatedStep => ({
  command,
  waitMs,
  patienceMs: DRAIN_MS,
});

/** Has a colleague repeat the open change on one more node. */
export const delegateChange: CommandSpec<{ readonly type: 'delegateChange' }> = {
  type: 'delegateChange',
  schema: () => z.strictObject({}),
  query: (world) => runChecks([() => rejectIf(findDelegableNode(world) === undefined, 'year.notDelegable')]),
  execute(tx) {
    const { world } = tx;
    const { id: objective, kind } = assertDefined(findOpenChange(world));
    const node = assertDefined(findDelegableNode(world));
    const moves = rows(world, 'group')
      .filter(({ owner }) => owner === node.id)
      .map(({ name }) => toStep({ type: 'moveGroup', group: name, to: '' }));
    const steps = [...moves, toStep({ ...assertDefined(routineCommands[kind]), node: node.name }, DRAIN_MS)];
    const script = { steps, mistake: null };
    const others = world.goal.delegations?.filter((one) => one.objective !== objective) ?? [];
    const delegation = { objective, when: null, unless: [], scripts: [], script, stepsDone: 0 };
    tx.setGoal({ ...world.goal, delegations: [...others, { ...delegation, state: 'working' }] });
    scheduleDelegatedWork(tx, objective, steps[0]);
  },
};
