import { ms } from '#kernel';
import type { RecordedRun, RunSegment, Session } from './session-types.ts';

export interface ReplayFailure {
  /** The first entry that failed, or null if the failure is not tied to an entry. */
  readonly seq: number | null;
  /** The check that failed. `rules` means that this release cannot run the level or the rules version. */
  readonly why: 'order' | 'time' | 'command' | 'hash' | 'rules';
}

/**
 * Applies log entries to a session, advances to the end of the segment and checks the hash. Returns the first
 * failure, or null.
 *
 * @param offset the number of entries in earlier segments
 */
export function replaySegment(
  session: Session,
  entries: RecordedRun['entries'],
  { now, hash }: Pick<RunSegment, 'now' | 'hash'>,
  offset: number,
): ReplayFailure | null {
  const first = offset + session.log().length + 1;
  for (const [index, { seq, at, actor, command }] of entries.entries()) {
    if (seq !== first + index) return { seq, why: 'order' };
    if (at < session.frame().world.now) return { seq, why: 'time' };
    session.advanceTo(ms(at));
    const result = session.submit(command, actor);
    // A rejected command is still logged, unless it is malformed or the run has ended.
    if (!result.ok && offset + session.log().length !== seq) return { seq, why: 'command' };
  }
  if (now < session.frame().world.now) return { seq: null, why: 'hash' };
  session.advanceTo(ms(now));
  return hash === null || session.hash() === hash ? null : { seq: null, why: 'hash' };
}
