import {
  type Command,
  type CommandResult,
  executeCommand,
  nextEventAt,
  validateCommand,
  type World,
} from '#domain';
import { type Actor, type CommandLogEntry, ms } from '#kernel';
import type { CompiledScriptStep } from '#levels';
import { runScriptOnTarget, type ScriptResult, type ScriptTarget } from './script-runner.ts';
import type { Session } from './session-types.ts';
import { advanceWorld } from './timeline.ts';

/**
 * Runs a script in a session as the `script` actor, then advances until the run ends or `untilMs` is reached.
 * To pause a run without bringing later steps forward, pass `cutoffMs`.
 */
export function runScript(
  session: Session,
  script: readonly CompiledScriptStep[],
  untilMs: number,
  cutoffMs?: number,
): ScriptResult {
  return runScriptOnTarget(sessionToScriptTarget(session), script, untilMs, cutoffMs);
}

/** Adapts a session for running scripts. `actorOf` determines the actor that is logged for each command. */
export function sessionToScriptTarget(
  session: Session,
  actorOf: (command: Command) => Actor = () => 'script',
): ScriptTarget {
  return {
    world: () => session.frame().world,
    query: (command) => session.query(command),
    submit: (command) => session.submit(command, actorOf(command)),
    advanceTo: (at) => session.advanceTo(at),
    nextEventAt: () => session.nextEventAt(),
  };
}

/** Runs a script directly on a world, without the overhead of a log or checkpoints. */
export function runScriptOnWorld(
  start: World,
  script: readonly CompiledScriptStep[],
  untilMs: number,
): ScriptResult & { readonly world: World } {
  const target = worldToScriptTarget(start);
  const run = runScriptOnTarget(target, script, untilMs);
  return { ...run, world: target.world() };
}

export interface WorldTarget extends ScriptTarget {
  /** Returns an independent copy, which numbers its commands as this one would. */
  fork(): WorldTarget;
}

/**
 * Adapts a world for running scripts as the `script` actor. No log or checkpoints are recorded. `visit` is
 * called before each time step.
 */
export function worldToScriptTarget(start: World, visit?: () => false, lastSeq = 0): WorldTarget {
  let world = start;
  let seq = lastSeq;
  return {
    fork: () => worldToScriptTarget(world, visit, seq),
    world: () => world,
    query: (command) => validateCommand(world, command),
    submit: (command) => {
      seq += 1;
      const envelope: CommandLogEntry<Command> = { seq, at: world.now, actor: 'script', command };
      const executed = executeCommand(world, envelope);
      world = executed.world;
      return executed.verdict;
    },
    advanceTo: (at) => {
      world = advanceWorld(world, ms(at), visit);
    },
    nextEventAt: () => nextEventAt(world),
  };
}

/** Returns the person who would issue a command: only an instructor injects and removes faults. */
export const getActor = ({ type }: Command): Actor =>
  type === 'injectFault' || type === 'healFault' ? 'instructor' : 'trainee:1';

/** Runs a script as a trainee, and advances to `untilMs`. The steps that are due then or later are left out. */
export function runScriptAsTrainee(
  session: Session,
  script: readonly CompiledScriptStep[],
  untilMs: number,
  { mayClose = true, cutoffMs = Infinity } = {},
): ScriptResult {
  const target = sessionToScriptTarget(session, getActor);
  const isLeftOut = ({ type }: Command) =>
    target.world().now >= untilMs || (type === 'closeIncident' && !mayClose);
  const submit = (command: Command): CommandResult =>
    isLeftOut(command) ? { ok: true, warnings: [] } : target.submit(command);
  return runScriptOnTarget({ ...target, submit }, script, untilMs, cutoffMs);
}
