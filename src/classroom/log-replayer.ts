import { err, ok, type Result } from '#kernel';
import type { CompiledLevel } from '#levels';
import { createSession, replaySegment, type Session } from '#session';
import type { VerificationFailure } from './attempt-result.ts';
import type { InstructorCommand, LogEntry } from './messages.ts';
import { listInstructorSimCommands, markCommandApplied } from './scheduled-commands.ts';

/**
 * Replays a trainee's log as it arrives, and checks that each command came from someone entitled to issue it.
 */
export class LogReplayer {
  readonly session: Session;
  /** The numbers of the instructor commands that have appeared in the log. */
  private readonly applied = new Set<number>();

  /** @param session for a migrated run, the session at the point of migration */
  constructor(level: CompiledLevel, seed: number, session = createSession({ level, seed })) {
    this.session = session;
  }

  /**
   * Applies further entries, then advances to `end.now`, where the world's hash must equal `end.hash`.
   * Entries from before a migration are already part of the session, so only their authors are checked.
   *
   * @param orders every instructor command addressed to this seat
   */
  replay(
    entries: readonly LogEntry[],
    orders: readonly InstructorCommand[],
    end: { readonly now: number; readonly hash: string | null },
  ): Result<Session, VerificationFailure> {
    const commands = listInstructorSimCommands(orders);
    const unauthorized = entries.find((entry) =>
      entry.actor === 'instructor'
        ? !markCommandApplied(entry, commands, this.applied)
        : !entry.actor.startsWith('trainee:'),
    );
    if (unauthorized !== undefined) return err({ seq: unauthorized.seq, why: 'notGiven' });
    const offset = this.session.base?.history?.entries.length ?? 0;
    const failure = replaySegment(
      this.session,
      entries.filter(({ seq }) => seq > offset),
      end,
      offset,
    );
    return failure === null ? ok(this.session) : err(failure);
  }
}
