import { loadLevel } from 'virtual:levels';
import { getLabGrade, getLabWeight, getRemainingRuns } from '#lms';
import { openAnySave } from '#released';
import { createSession, type Session } from '#session';
import { acquireRunLock, activateSessionWithContext, type OpenGameResult } from '../game/active-game.ts';
import { createRandomSeed } from '../game/random-seed.ts';
import { closeGame } from '../game/run-actor.ts';
import type { Route } from '../platform/routes/route.ts';
import type { AppServices } from '../platform/services.ts';
import { hasGradedRunInProgress, type RunExtras, readCurrentRun } from '../platform/store/runs.ts';
import { isUngradedLaunch } from '../study/exam/lms-launch.ts';
import type { PackageAttempt } from './package-attempt.ts';
import { createRunRecorder, type RunCredit } from './run-recorder.ts';

export type PlayRoute = Extract<Route, { screen: 'play' }>;

export type OpenLabResult =
  | (Extract<OpenGameResult, { kind: 'game' }> & { readonly isGraded: boolean })
  | Extract<OpenGameResult, { kind: 'otherTab' | 'saveProblem' }>
  /** The latest run has ended. It must be archived before another one can start. */
  | { readonly kind: 'ended' };

const START_REAL_TIME = { type: 'startRealTime' } as const;

/** Whether the next run that the package starts for a lab is graded. */
export const canStartGradedRun = ({ config, grades }: PackageAttempt, levelId: string): boolean =>
  !isUngradedLaunch() &&
  getLabWeight(config, grades.get(), levelId) > 0 &&
  getRemainingRuns(config, grades.get(), levelId) > 0;

let opening: Promise<unknown> = Promise.resolve();

/** Resumes the lab's run in progress, or starts a new run. Calls are serialized. */
export function openPackageLab(
  services: AppServices,
  attempt: PackageAttempt,
  route: PlayRoute,
): Promise<OpenLabResult> {
  const result = opening.then(() => resumeOrStart(services, attempt, route));
  opening = result.catch(() => {});
  return result;
}

async function resumeOrStart(
  services: AppServices,
  attempt: PackageAttempt,
  { levelId, seed, realTime }: PlayRoute,
): Promise<OpenLabResult> {
  const level = await loadLevel(levelId);
  await closeGame(services);
  if (!(await acquireRunLock(services, { mode: 'lms', key: levelId }))) return { kind: 'otherTab' };
  const run = await readCurrentRun(services.storage, levelId);
  if (run !== null) {
    if (run.outcome !== 'running') return { kind: 'ended' };
    const restored = await openAnySave(run.save, (id) => (id === levelId ? level : null));
    if (!restored.ok) return { kind: 'saveProblem', error: restored.error, save: run.save };
    const isGraded = await hasGradedRunInProgress(services.storage, levelId);
    return activate(services, attempt, restored.value, run, isGraded ? 'resumed' : 'practice');
  }
  const record = attempt.grades.get();
  // Under policy 2, a seed that the trainee chose could be one whose cause they already know.
  const isGraded = canStartGradedRun(attempt, levelId) && (seed === null || record.policy === 1);
  const session = createSession({
    level,
    seed: seed ?? getLabGrade(record, levelId).seed ?? createRandomSeed(),
  });
  const isRealTimeRequired = attempt.config.outline?.labs[levelId]?.realTime;
  if ((realTime || isRealTimeRequired) && session.query(START_REAL_TIME).ok) session.submit(START_REAL_TIME);
  return activate(services, attempt, session, { hints: {}, joined: [] }, isGraded ? 'new' : 'practice');
}

async function activate(
  services: AppServices,
  attempt: PackageAttempt,
  session: Session,
  extras: RunExtras,
  credit: RunCredit,
): Promise<OpenLabResult> {
  const levelId = session.level.id;
  const isGraded = credit !== 'practice';
  const recorder = createRunRecorder(services.storage, attempt, session, credit);
  const settings = attempt.config.outline?.labs[levelId] ?? {};
  const { hints = true, answerHint = true, coach = true, clusterView = true } = settings;
  const game = await activateSessionWithContext(
    services,
    { mode: 'lms', key: levelId },
    {
      session,
      extras,
      // A graded run's address does not reveal its seed.
      home: { screen: 'play', levelId, seed: isGraded ? null : session.seed },
      limits: { hints, answerHint, coach, clusterView },
      grading:
        isGraded && attempt.grades.get().policy === 2 ? { hasSeenAnswer: recorder.hasSeenAnswer() } : null,
      save: recorder.save,
    },
  );
  // A hint can be opened before the run is first saved.
  game.director.subscribe(() => void recorder.recordHints(game.director.shown()));
  return { kind: 'game', game, isGraded };
}
