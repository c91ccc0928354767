import type { DesignScores, Medal, ScoreReport } from '#domain';
import { isRecord } from '#kernel';
import type { TimedResult } from '#session';
import type { OwnResult } from '../store/runs.ts';

/** The trainee's best result and run counts for one level. */
export interface LevelProgress {
  readonly medal: Medal;
  /** The lowest downtime of any successful run, in user-milliseconds. Null until then, and in a challenge. */
  readonly bestLostUserMs: number | null;
  readonly runs: number;
  readonly wins: number;
  /** The best grade of any incident report. Absent until the trainee gives a diagnosis. */
  readonly diagnosis?: DiagnosisGrade;
  /** The best medal earned in real-time mode. Absent until a real-time run is completed. */
  readonly realTimeMedal?: Medal;
  /** The personal record in real-time mode. Absent until a run qualifies. */
  readonly bestTime?: TimedResult;
  /** Present once a run on the trainee's own has earned the mark. */
  readonly hasMark?: true;
  /** The lowest downtime and the shortest time of the completed runs on the trainee's own. */
  readonly ownBest?: OwnResult;
  /** The scores of the cheapest design that earned the best medal. Present only for a completed challenge. */
  readonly bestDesign?: DesignScores;
}

type DiagnosisGrade = NonNullable<ScoreReport['diagnosis']>['grade'];
type Records = Pick<LevelProgress, 'diagnosis' | 'realTimeMedal' | 'bestTime' | 'hasMark' | 'ownBest'>;
type UncheckedRecords = { readonly [K in keyof Records]?: unknown };
type PathProgress = Pick<Progress, 'steps' | 'position' | 'shortCoursePosition'>;

/** The trainee's progress in the levels and on the learning path. */
export interface Progress {
  readonly version: 1;
  readonly levels: Readonly<Record<string, LevelProgress>>;
  /** The step IDs of the completed introductions and checks. Absent until there is one. */
  readonly steps?: readonly string[];
  /** The ID of the step that the trainee last moved to. Absent until they use the path. */
  readonly position?: string;
  /** The step of the core course or a takeover that the trainee last moved to. Absent while they follow a track. */
  readonly shortCoursePosition?: string;
}

export const emptyProgress: Progress = { version: 1, levels: {} };

const noLevelProgress: LevelProgress = { medal: 'none', bestLostUserMs: null, runs: 0, wins: 0 };
const medals: readonly Medal[] = ['none', 'bronze', 'silver', 'gold'];
const grades: readonly DiagnosisGrade[] = ['incorrect', 'partial', 'correct'];

/** Returns a level's progress, or empty progress if no run has finished. */
export function getLevelProgress(progress: Progress, levelId: string): LevelProgress {
  return progress.levels[levelId] ?? noLevelProgress;
}

/** Records a finished run. A worse run never replaces a better medal. */
export function addRunToProgress(
  progress: Progress,
  levelId: string,
  report: ScoreReport,
  records: UncheckedRecords = {},
): Progress {
  const before = getLevelProgress(progress, levelId);
  const won = report.outcome === 'won';
  const best = before.bestLostUserMs;
  const isBest = won && report.design === undefined && (best === null || report.lostUserMs < best);
  const after: LevelProgress = {
    medal: won ? betterMedal(before.medal, report.medal) : before.medal,
    bestLostUserMs: isBest ? report.lostUserMs : best,
    runs: before.runs + 1,
    wins: before.wins + (won ? 1 : 0),
    ...bestRecords(before, {
      diagnosis: report.diagnosis?.grade,
      realTimeMedal: won && report.realTime ? report.medal : undefined,
      ...records,
    }),
    ...pickBestDesign(before, { medal: report.medal, bestDesign: won ? report.design : undefined }),
  };
  return { ...progress, levels: { ...progress.levels, [levelId]: after } };
}

/** Parses stored progress from any release or source, discarding invalid entries. */
export function parseProgress(value: unknown): Progress {
  if (!isRecord(value) || !isRecord(value['levels'])) return emptyProgress;
  const levels: Record<string, LevelProgress> = {};
  for (const [levelId, entry] of Object.entries(value['levels'])) {
    const parsed = parseLevelProgress(entry);
    if (parsed !== null) levels[levelId] = parsed;
  }
  return { version: 1, levels, ...mergePathProgress(value) };
}

/** Combines the completed steps and keeps the last position. Empty and invalid fields are omitted. */
export function mergePathProgress(
  ...sources: readonly { readonly [K in keyof PathProgress]?: unknown }[]
): PathProgress {
  const isStepId = (value: unknown) => typeof value === 'string';
  const steps = [...new Set(sources.flatMap((source) => source.steps).filter(isStepId))];
  const position = sources.map((source) => source.position).findLast(isStepId);
  const shortCoursePosition = sources.map((source) => source.shortCoursePosition).findLast(isStepId);
  return {
    ...(steps.length > 0 && { steps }),
    ...(position !== undefined && { position }),
    ...(shortCoursePosition !== undefined && { shortCoursePosition }),
  };
}

export function betterMedal(a: Medal, b: Medal): Medal {
  return medals.indexOf(a) >= medals.indexOf(b) ? a : b;
}

/** Returns the best valid value of each field. Absent fields are omitted to keep the suspend data small. */
export function bestRecords(...results: readonly UncheckedRecords[]): Records {
  const diagnosis = grades.findLast((grade) => results.some((one) => one.diagnosis === grade));
  const realTimeMedal = medals.findLast((medal) => results.some((one) => one.realTimeMedal === medal));
  // Seeds differ in how long their repairs take, so times are compared relative to the expert time.
  const [bestTime] = results
    .flatMap((one) => parseTimedResult(one.bestTime) ?? [])
    .sort((a, b) => a.seconds * b.expertSeconds - b.seconds * a.expertSeconds || a.seconds - b.seconds);
  const own = results.flatMap(({ ownBest }) => parseOwnResult(ownBest) ?? []);
  const getLeast = (figure: keyof OwnResult) => Math.min(...own.map((one) => one[figure]));
  return {
    ...(diagnosis && { diagnosis }),
    ...(realTimeMedal && { realTimeMedal }),
    ...(bestTime && { bestTime }),
    ...(results.some(({ hasMark }) => hasMark === true) && { hasMark: true }),
    ...(own.length > 0 && { ownBest: { userMs: getLeast('userMs'), seconds: getLeast('seconds') } }),
  };
}

export function parseOwnResult(value: unknown): OwnResult | null {
  const { userMs, seconds } = isRecord(value) ? value : {};
  const isValid = (one: unknown): one is number => Number.isFinite(one) && Number(one) >= 0;
  return isValid(userMs) && isValid(seconds) ? { userMs, seconds } : null;
}

function parseTimedResult(value: unknown): TimedResult | null {
  const { seconds, expertSeconds } = isRecord(value) ? value : {};
  const isValid = (one: unknown): one is number => Number.isSafeInteger(one) && Number(one) > 0;
  return isValid(seconds) && isValid(expertSeconds) ? { seconds, expertSeconds } : null;
}

/** Returns the valid design with the best medal, and among those the lowest cost and then the lowest downtime. */
export function pickBestDesign(
  ...results: readonly { readonly medal: Medal; readonly bestDesign?: unknown }[]
): Pick<LevelProgress, 'bestDesign'> {
  const [best] = results
    .flatMap(({ medal, bestDesign }) => {
      const { cost, downtimeMinutes } = isRecord(bestDesign) ? bestDesign : {};
      const isValid = typeof cost === 'number' && typeof downtimeMinutes === 'number';
      return isValid ? { rank: medals.indexOf(medal), cost, downtimeMinutes } : [];
    })
    .sort((a, b) => b.rank - a.rank || a.cost - b.cost || a.downtimeMinutes - b.downtimeMinutes);
  return best === undefined ? {} : { bestDesign: { cost: best.cost, downtimeMinutes: best.downtimeMinutes } };
}

function parseLevelProgress(value: unknown): LevelProgress | null {
  if (!isRecord(value)) return null;
  const count = (key: string): number => {
    const found = value[key];
    return typeof found === 'number' && Number.isSafeInteger(found) && found >= 0 ? found : 0;
  };
  const medal = medals.find((known) => known === value['medal']) ?? 'none';
  const hasBest = typeof value['bestLostUserMs'] === 'number';
  return {
    medal,
    bestLostUserMs: hasBest ? count('bestLostUserMs') : null,
    runs: count('runs'),
    wins: count('wins'),
    ...bestRecords(value),
    ...pickBestDesign({ medal, bestDesign: value['bestDesign'] }),
  };
}
