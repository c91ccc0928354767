import { findCountedAttempt, type ScoreReport, type World } from '#domain';
import { isModeCommand, isWrappingUp, listUnfixedCauses } from '#domain/selectors';
import { hashOf } from '#kernel';
import { restoreSessionFromLog } from './create-session.ts';
import { countEarlierCommands } from './recorded-run.ts';
import { isRealTime } from './restrictions.ts';
import type { Session } from './session-types.ts';

/**
 * Closes a run whose objectives are met, without a diagnosis, or submits the best tested design.
 * Returns false if there is nothing to close.
 */
export function closeOpenIncident(session: Session): boolean {
  const attempt = findCountedAttempt(session.frame().world);
  if (attempt !== undefined) return session.submit({ type: 'submitDesign', attempt: attempt.number }).ok;
  const { closesBy } = session.frame().world.goal;
  if (closesBy !== null) session.advanceTo(closesBy);
  return (
    (isWrappingUp(session.frame().world) && session.submit({ type: 'closeIncident' }).ok) || closesBy !== null
  );
}

/** Returns the report that a run would have if it were closed now. The session does not change. */
export function reportAsItStands(session: Session): ScoreReport {
  const { now, goal } = session.frame().world;
  if (goal.outcome !== 'running') return session.report();
  const fork = session.fork(now);
  closeOpenIncident(fork);
  return fork.report();
}

/**
 * Returns a short text that changes whenever the grade from `reportAsItStands` can change. Until the last objective
 * is met, only the number of open objectives matters. In a challenge, the best tested design does.
 */
export function getStage(world: World): string {
  const open = world.goal.objectives.filter(({ metAt }) => metAt === null).length;
  const attempt = findCountedAttempt(world);
  if (attempt !== undefined) return `${open} ${hashOf(attempt.design)}`;
  return open > 0 ? String(open) : `0 ${world.events.length} ${listUnfixedCauses(world).length}`;
}

/**
 * Returns the same run as an ordinary one, because continuing from an earlier time amounts to an undo.
 * Pinned evidence is dropped too: it refers to event IDs, which change. A shift loses its proposal, and its
 * copies no longer take time.
 */
export function withoutMode(session: Session): Session {
  const { world } = session.frame();
  if (!isRealTime(world) && world.goal.onYourOwn === undefined) return session;
  const dropped = ['pinEvidence', 'unpinEvidence', 'answerProposal', 'stopFileCopy'];
  const first = countEarlierCommands(session.base) + 1;
  const log = session
    .log()
    .filter(({ command }) => !isModeCommand(command.type) && !dropped.includes(command.type))
    .map((entry, index) => ({ ...entry, seq: first + index }));
  return restoreSessionFromLog(session.level, session.seed, log, world.now, {
    base: session.base,
    workspace: session.workspace.get(),
  });
}
