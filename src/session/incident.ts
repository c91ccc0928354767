import type { World } from '#domain';
import { isWrappingUp } from '#domain/selectors';
import { restoreSessionFromLog } from './create-session.ts';
import type { Session } from './session-types.ts';

/** Whether the run is played without pause and undo. */
export const isRealTime = ({ goal }: World): boolean => goal.incident?.isRealTime === true;

/** Closes a run whose objectives are met, without a diagnosis. Returns false if there is none to close. */
export function closeOpenIncident(session: Session): boolean {
  const { closesBy } = session.frame().world.goal;
  if (closesBy !== null) session.advanceTo(closesBy);
  return (
    (isWrappingUp(session.frame().world) && session.submit({ type: 'closeIncident' }).ok) || closesBy !== null
  );
}

/**
 * Returns the same run without real-time mode, because continuing from an earlier time amounts to an undo.
 * Pinned evidence is dropped too: it refers to event IDs, which change.
 */
export function withoutRealTime(session: Session): Session {
  const { world } = session.frame();
  if (!isRealTime(world)) return session;
  const dropped = ['startRealTime', 'pinEvidence', 'unpinEvidence'];
  const log = session
    .log()
    .filter(({ command }) => !dropped.includes(command.type))
    .map((entry, index) => ({ ...entry, seq: index + 1 }));
  return restoreSessionFromLog(session.level, session.seed, log, world.now, { base: session.base });
}
