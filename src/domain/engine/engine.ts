import { type CommandLogEntry, invariant, type QueueItem, type SimTime } from '#kernel';
import { markAbsentNodesOutdated } from '../cluster/dynamic-quorum/outdated-nodes.ts';
import { keepCopiesOfAbsentNodes } from '../cluster/membership/outdated-copies.ts';
import type { TransitionObserver } from '../core/chart-transition.ts';
import type { Cause } from '../core/domain-event.ts';
import type { CommandResult } from '../core/reasons.ts';
import { CopyOnWriteTables, Tx } from '../core/tx.ts';
import { updateWorld } from '../core/update-world.ts';
import type { World } from '../core/world.ts';
import { findPowerCut } from '../run/conduct/power-cuts.ts';
import { recordHardwareChange, recordUnsafeAct } from '../run/conduct/record-unsafe-acts.ts';
import { attributeWeaknesses } from '../run/handover/track-weaknesses.ts';
import { noteIncidentsAtCommand } from '../run/outage-cause.ts';
import { type Command, getCommandSpec } from './command-specs.ts';
import { dispatchEvent } from './handlers.ts';
import { subjects } from './subjects.ts';
import { validateCommand } from './validate-command.ts';

/**
 * The version of the simulation rules. When a rule changes, increment it and add a migration for older saves
 * to `migrations.ts`.
 */
export const simVersion = 16;

/** Delivering more events than this at one timestamp is treated as an infinite loop. */
const MAX_DELIVERIES_PER_TIMESTAMP = 10_000;

const settleSteps = subjects.flatMap(({ settle = [] }) => settle);

/**
 * Recomputes derived state after a change, including links, power, cluster state, the ledger and objectives.
 */
export function settleDerivedState(tx: Tx): void {
  if (!tx.touched) return;
  for (const settle of settleSteps) settle(tx);
}

function deliver(
  world: World,
  item: QueueItem,
  own: CopyOnWriteTables,
  observer?: TransitionObserver,
): World {
  const tx = new Tx(
    updateWorld(world, { now: item.at, queue: world.queue.slice(1) }),
    item.cause as Cause,
    own,
    observer,
  );
  attributeWeaknesses(tx);
  dispatchEvent(tx, item);
  settleDerivedState(tx);
  return tx.world;
}

/** Returns the time of the next queued event, or null if there is none or the run has ended. */
export function nextEventAt(world: World): SimTime | null {
  return world.goal.outcome === 'running' ? (world.queue[0]?.at ?? null) : null;
}

/**
 * Advances the world to `until`, delivering all due events in order. Time stops when the run ends. `own`
 * tracks the tables that can be updated in place. `observer` receives each statechart transition.
 */
export function advanceWorldTo(
  world: World,
  until: SimTime,
  own = new CopyOnWriteTables(),
  observer?: TransitionObserver,
): World {
  let next = world;
  let time = world.now;
  let count = 0;
  for (let item = next.queue[0]; item !== undefined && item.at <= until; item = next.queue[0]) {
    if (next.goal.outcome !== 'running') return next;
    count = item.at === time ? count + 1 : 1;
    time = item.at;
    invariant(
      count <= MAX_DELIVERIES_PER_TIMESTAMP,
      `more than ${MAX_DELIVERIES_PER_TIMESTAMP} deliveries at ${time} ms; the last was to ${item.to}`,
    );
    next = deliver(next, item, own, observer);
  }
  if (next.goal.outcome !== 'running' || next.now >= until) return next;
  return updateWorld(next, { now: until });
}

/**
 * Validates and executes a logged command, or records its rejection, and returns the new world and the
 * result. `world.now` must equal the entry's timestamp.
 */
export function executeCommand(
  world: World,
  envelope: CommandLogEntry<Command>,
  own = new CopyOnWriteTables(),
  observer?: TransitionObserver,
): { readonly world: World; readonly verdict: CommandResult } {
  invariant(
    world.now === envelope.at,
    `command ${envelope.seq} is for ${envelope.at} ms, but the current time is ${world.now} ms`,
  );
  const { command, seq, actor } = envelope;
  const result = validateCommand(world, command);
  if (world.goal.outcome !== 'running') return { world, verdict: result };
  const tx = new Tx(world, { kind: 'command', seq, actor }, own, observer);
  const spec = getCommandSpec(command.type);
  if (result.ok) {
    attributeWeaknesses(tx);
    tx.emit('command.accepted', command.type, { seq, command: command.type }, 'debug');
    const hardware = spec.cutsPower?.(world, command as never) ?? null;
    const violation = spec.unsafe?.(world, command as never) ?? (hardware && findPowerCut(world, hardware));
    if (violation !== null) recordUnsafeAct(tx, violation);
    noteIncidentsAtCommand(tx);
    if (spec.writesDatabase === true) keepCopiesOfAbsentNodes(tx);
    spec.execute(tx, command as never);
    recordHardwareChange(tx, world);
    if (spec.writesDatabase === true) markAbsentNodesOutdated(tx);
  } else {
    tx.emit('command.refused', command.type, { seq, command: command.type, reason: result.reason }, 'debug');
    const violation = spec.unsafeAttempt?.(world, command as never, result.reason) ?? null;
    if (violation !== null) recordUnsafeAct(tx, violation);
    spec.logRejection?.(tx, command as never, result.reason);
  }
  settleDerivedState(tx);
  return { world: advanceWorldTo(tx.world, tx.world.now, own, observer), verdict: result };
}
