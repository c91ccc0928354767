import type { CauseKind, Command } from '#domain';
import { isRecord } from '#kernel';

export const FINDING_HISTORY_KEY = 'study:findings';

/** The number of recent runs that are kept. */
const MAX_RUNS = 60;

export interface StoredFinding {
  readonly id: string;
  /** What was wrong and what to do instead, as the debrief said it. */
  readonly text: string;
  readonly step?: Command | null;
  readonly causeKind?: CauseKind | undefined;
}

/** The findings of one finished solo run. A run without findings shows that earlier ones were corrected. */
export interface ReviewedRun {
  /** The hash of the run's final state. */
  readonly hash: string;
  readonly levelId: string;
  readonly language: string;
  /** When its debrief was first opened, in milliseconds since 1970. */
  readonly time: number;
  readonly findings: readonly StoredFinding[];
}

/** The reviewed runs, oldest first. */
export type FindingHistory = readonly ReviewedRun[];

const hasStrings = (value: unknown, ...keys: readonly string[]): boolean =>
  isRecord(value) && keys.every((key) => typeof value[key] === 'string');

const isReviewedRun = (value: unknown): value is ReviewedRun =>
  isRecord(value) &&
  hasStrings(value, 'hash', 'levelId', 'language') &&
  Number.isFinite(value['time']) &&
  Array.isArray(value['findings']) &&
  value['findings'].every((finding) => hasStrings(finding, 'id', 'text'));

export const parseFindingHistory = (value: unknown): FindingHistory =>
  Array.isArray(value) ? value.slice(-MAX_RUNS).filter(isReviewedRun) : [];

/** A run that both histories contain counts once. */
export const mergeFindingHistories = (mine: FindingHistory, theirs: FindingHistory): FindingHistory =>
  [...mine, ...theirs.filter(({ hash }) => mine.every((one) => one.hash !== hash))]
    .toSorted((a, b) => a.time - b.time)
    .slice(-MAX_RUNS);

export interface RecurringFinding {
  /** Its latest occurrence that has not been corrected. */
  readonly finding: StoredFinding;
  readonly run: ReviewedRun;
  /** The number of runs that have it. */
  readonly count: number;
}

/** Lists the findings of two or more runs that the latest run of some level still has, the most frequent first. */
export function listRecurringFindings(history: FindingHistory): readonly RecurringFinding[] {
  // A cause, an objective or a step means the same only within one level.
  const getKey = ({ levelId }: ReviewedRun, { id }: StoredFinding) =>
    /(^|\.)(cause|undone|step|objective)\./.test(id) ? `${levelId} ${id}` : id;
  const latest = history.filter((run) => history.findLast(({ levelId }) => levelId === run.levelId) === run);
  const open = new Map(
    latest.flatMap((run) =>
      run.findings.toReversed().map((finding) => [getKey(run, finding), { finding, run }]),
    ),
  );
  return [...open]
    .map(([key, one]) => ({
      ...one,
      count: history.filter((run) => run.findings.some((finding) => getKey(run, finding) === key)).length,
    }))
    .filter(({ count }) => count > 1)
    .toSorted((a, b) => b.count - a.count || b.run.time - a.run.time);
}
