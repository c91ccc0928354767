import { type AttemptResult, deskRow, type Follower, type PossibleFault } from '#classroom';
import { possibleFaults } from '#domain';
import { gradeOf } from '#exam';
import { canonical } from '#kernel';
import type { CompiledLevel } from '#levels';
import { fullLog, type RecordedRun } from '#session';
import { continueRun, followRun, type RunContext, type Verification } from './follow-run.ts';

export interface LogUpdate extends Omit<RunContext, 'level'> {
  readonly seat: string;
  readonly levelKey: string;
  /** If false, `run.entries` holds only the entries since the previous update for this seat. */
  readonly isWhole: boolean;
  readonly run: RecordedRun;
}

export type Finding = Pick<AttemptResult, 'row' | 'doubt' | 'score' | 'faults'>;

/** A run's grade, from 0 to 100. */
export interface Grade {
  readonly points: number;
  readonly isOver: boolean;
}

/** Replays class runs, and keeps unfinished ones in memory so that each entry is replayed only once. */
export class RunVerifier {
  private readonly levels = new Map<string, CompiledLevel>();
  private readonly followers = new Map<string, Follower>();

  loadLevel(key: string, level: CompiledLevel): void {
    this.levels.set(key, level);
  }

  async verify(update: LogUpdate): Promise<Finding> {
    const { seat, levelKey, orders, run } = update;
    const level = this.levels.get(levelKey);
    const known = this.followers.get(seat);
    this.followers.delete(seat);
    if (level === undefined) throw new Error(`Level ${levelKey} has not been loaded`);
    const verification =
      update.isWhole || known === undefined
        ? await followRun({ ...update, level }, run)
        : continueRun(known, orders, run);
    const finding = findingOf(verification);
    if (verification.doubt === null && finding.row?.outcome === 'running')
      this.followers.set(seat, verification.follower);
    return finding;
  }

  /** The faults that could be injected now, and the number of these seats that each applies to. */
  faults(seats: readonly string[]): readonly PossibleFault[] {
    const found = new Map<string, PossibleFault>();
    for (const seat of seats) {
      const world = this.followers.get(seat)?.session.frame().world;
      for (const possible of world === undefined ? [] : possibleFaults(world)) {
        const key = canonical(possible);
        found.set(key, { ...possible, seats: (found.get(key)?.seats ?? 0) + 1 });
      }
    }
    return [...found.values()];
  }

  /** Frees the memory held for a seat or a level. */
  forget(key: string): void {
    this.followers.delete(key);
    this.levels.delete(key);
  }
}

function findingOf({ follower, doubt }: Verification): Finding {
  if (follower === null) return { row: null, doubt, score: null, faults: 0 };
  const { session } = follower;
  const report = session.report();
  return {
    row: deskRow(session),
    doubt,
    score: doubt === null ? { points: gradeOf(report), medal: report.medal } : null,
    faults: fullLog(session).filter(
      ({ actor, command }) => actor === 'instructor' && command.type === 'injectFault',
    ).length,
  };
}
