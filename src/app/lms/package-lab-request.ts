import { loadLevel } from 'virtual:levels';
import { err, ok } from '#kernel';
import type { CompiledLevel } from '#levels';
import { getLabGrade, getLabWeight, getRemainingRuns } from '#lms';
import { createSession, getLevelActivity, type Session, startRunWith } from '#session';
import type { Game } from '../game/game.ts';
import { openStoredRun } from '../game/level-runs.ts';
import { drawLevelSeed } from '../game/level-seed.ts';
import type { RunRequest } from '../game/run-request.ts';
import type { Route } from '../platform/routes/route.ts';
import type { KeyValueStore } from '../platform/store/key-value-store.ts';
import { hasGradedRunInProgress } from '../platform/store/runs.ts';
import { isUngradedLaunch } from '../study/exam/lms-launch.ts';
import { updateLmsStatus } from './lms-status.ts';
import type { PackageAttempt } from './package-attempt.ts';
import { createRunRecorder, type RunCredit } from './run-recorder.ts';

export type PlayRoute = Extract<Route, { screen: 'play' }>;

/** The latest run has ended. It must be archived before another one can start. */
interface Ended {
  readonly kind: 'ended';
}

/** Whether the next run that the package starts for a lab is graded. */
export const canStartGradedRun = ({ config, grades }: PackageAttempt, levelId: string): boolean =>
  !isUngradedLaunch() &&
  getLabWeight(config, grades.get(), levelId) > 0 &&
  getRemainingRuns(config, grades.get(), levelId) > 0;

/** Resumes the lab's run in progress, or starts a new run. */
export function createPackageLabRequest(
  attempt: PackageAttempt,
  route: PlayRoute,
): RunRequest<Ended, { readonly isGraded: boolean }> {
  const { levelId } = route;
  return {
    mode: 'lms',
    key: levelId,
    async restore({ services: { storage }, stored, cause }) {
      const level = await loadLevel(levelId);
      if (stored === null) {
        // A restart drops a chosen seed, so it leads from a practice run to a graded one.
        const seed = cause === 'reopen' ? null : route.seed;
        const { session, credit } = startRun(attempt, level, { ...route, seed });
        return ok(createSetup(storage, attempt, session, credit));
      }
      if (stored.outcome !== 'running') return err({ kind: 'ended' } as const);
      const opened = await openStoredRun(stored, level);
      if (!opened.ok) return opened;
      const credit = (await hasGradedRunInProgress(storage, levelId)) ? 'resumed' : 'practice';
      return ok({ ...createSetup(storage, attempt, opened.value, credit), extras: stored });
    },
  };
}

function startRun(attempt: PackageAttempt, level: CompiledLevel, { levelId, seed, onYourOwn }: PlayRoute) {
  const record = attempt.grades.get();
  // Under policy 2, a seed that the trainee chose could be one whose cause they already know.
  const isGraded = canStartGradedRun(attempt, levelId) && (seed === null || record.policy === 1);
  const session = createSession({
    level,
    seed: seed ?? getLabGrade(record, levelId).seed ?? drawLevelSeed(level),
  });
  const assigned = attempt.config.outline?.labs[levelId];
  const isAssigned = assigned?.onYourOwn === true || assigned?.realTime === true;
  startRunWith(session, isAssigned ? assigned : { onYourOwn }, isAssigned && isGraded);
  return { session, credit: isGraded ? 'new' : 'practice' } as const;
}

function createSetup(storage: KeyValueStore, attempt: PackageAttempt, session: Session, credit: RunCredit) {
  const levelId = session.level.id;
  const isGraded = credit !== 'practice';
  const recorder = createRunRecorder(storage, attempt, session, credit);
  const settings = attempt.config.outline?.labs[levelId] ?? {};
  const { hints = true, answerHint = true, coach = true, clusterView = true } = settings;
  // The answer would be free in a practice run, and a later graded run can have the same cause.
  const isBeforeGradedRun =
    !isGraded &&
    attempt.grades.get().policy === 2 &&
    getLevelActivity(session.level).hasDiagnosis &&
    canStartGradedRun(attempt, levelId);
  return {
    session,
    isGraded,
    // A graded run's address does not reveal its seed.
    home: { screen: 'play', levelId, seed: isGraded ? null : session.seed },
    limits: { hints, answerHint: answerHint && !isBeforeGradedRun, coach, clusterView },
    grading:
      isGraded && attempt.grades.get().policy === 2 ? { hasSeenAnswer: recorder.hasSeenAnswer() } : null,
    save: recorder.save,
    connect({ director }: Game) {
      updateLmsStatus({ run: { levelId, isGraded } });
      // A hint can be opened before the run is first saved.
      const unsubscribe = director.subscribe(() => void recorder.recordHints(director.shown()));
      return () => {
        unsubscribe();
        updateLmsStatus({ run: null });
      };
    },
  } as const;
}
