import type { ChartTransition, Command, World } from '#domain';
import type { CommandLogEntry } from '#kernel';
import { getWorldAtLogStart } from './initial-world.ts';
import type { Session } from './session-types.ts';
import { replayFromCheckpoint } from './timeline.ts';

export type { ChartTransition };

type Log = readonly CommandLogEntry<Command>[];

/** A second simulation of a session, which records the transitions that the world does not store. */
interface Trace {
  world: World;
  /** The log entries that have been applied to `world`. */
  applied: Log;
  readonly transitions: ChartTransition[];
  /** The most recent result, which is returned again until it changes. */
  result: readonly ChartTransition[];
}

const traces = new WeakMap<Session, Trace>();

/** Whether the trace is still part of the session's history. An undo invalidates it. */
function isValid({ applied, world }: Trace, log: Log): boolean {
  const next = log[applied.length];
  return log[applied.length - 1] === applied.at(-1) && (next === undefined || next.at >= world.now);
}

function getTrace(session: Session, log: Log): Trace {
  const cached = traces.get(session);
  if (cached !== undefined && isValid(cached, log)) return cached;
  const trace = { world: getWorldAtLogStart(session), applied: [], transitions: [], result: [] };
  traces.set(session, trace);
  return trace;
}

/**
 * Returns the statechart transitions from the start of the log to the time of the session's current frame,
 * oldest first. The first call replays the log. Later calls simulate only the time that has been added.
 */
export function listTransitions(session: Session): readonly ChartTransition[] {
  const { now } = session.frame().world;
  const log = session.log();
  const trace = getTrace(session, log);
  const { transitions } = trace;
  if (now >= trace.world.now) {
    const checkpoint = { world: trace.world, logLength: trace.applied.length };
    trace.world = replayFromCheckpoint(checkpoint, log, now, undefined, (taken) => transitions.push(taken));
    trace.applied = log.filter(({ at }) => at <= now);
  }
  const count = transitions.findLastIndex(({ at }) => at <= now) + 1;
  if (count !== trace.result.length) trace.result = transitions.slice(0, count);
  return trace.result;
}
