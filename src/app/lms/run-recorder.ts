import { type GradableLabReport, type GradingVersion, gradeLab, gradeRun } from '#exam';
import {
  combineResults,
  getLabGrade,
  getLabResult,
  getRemainingRuns,
  type LabGrade,
  type LabResult,
  mergeLabGrades,
} from '#lms';
import {
  getLevelActivity,
  getOutcome,
  getStage,
  hasSeenAnswerHint,
  isAnswerKnown,
  listAnswerKeys,
  reportAsItStands,
  type Session,
} from '#session';
import { prepareDesignScores } from '../game/design-scores/prepare-design-scores.ts';
import type { KeyValueStore } from '../platform/store/key-value-store.ts';
import { type RunRecord, writeCurrentRun, writeGradedRun } from '../platform/store/runs.ts';
import type { PackageAttempt } from './package-attempt.ts';

/** How a run relates to the grade: it starts a graded run, continues one, or does not count. */
export type RunCredit = 'new' | 'resumed' | 'practice';

/** Saves a run of a package's lab, and records its points if it is graded. */
export interface RunRecorder {
  save(run: RunRecord): Promise<void>;
  /** Forfeits the diagnosis points for every run with this cause if these hints include the answer. */
  recordHints(hints: RunRecord['hints']): Promise<void>;
  hasSeenAnswer(): boolean;
}

/** Returns what a run has earned so far. Under policy 1, a medal counts only after the run has ended. */
function getCurrentReport(session: Session, policy: GradingVersion): GradableLabReport {
  const { outcome, objectives } = session.frame().world.goal;
  const canBeClosed =
    getLevelActivity(session.level).isSubmitted || objectives.every(({ metAt }) => metAt !== null);
  const canHaveMedal = outcome !== 'running' || (policy === 2 && canBeClosed);
  // A full report replays the reference solution, which would interrupt play after every objective.
  return canHaveMedal
    ? reportAsItStands(session)
    : { medal: 'none', objectives: objectives.map(({ metAt }) => ({ metAtMs: metAt })) };
}

export function createRunRecorder(
  storage: KeyValueStore,
  { config, grades }: PackageAttempt,
  session: Session,
  credit: RunCredit,
): RunRecorder {
  const { level, seed } = session;
  const { policy } = grades.get();
  const readGrade = () => getLabGrade(grades.get(), level.id);
  const runs = readGrade().runs + (credit === 'new' ? 1 : 0);
  // A new run ends the previous one as it stands.
  const earlier = credit === 'new' ? getLabResult(grades.get(), level.id) : { points: 0 };
  const isSeedFixed = config.outline?.labs[level.id]?.fixedSeed === true;
  const record = (grade: LabGrade) =>
    grades.change((before) => mergeLabGrades(before, { [level.id]: grade }));
  const hasSeenAnswer = () =>
    isAnswerKnown(level, readGrade().seenAnswers) || readGrade().forfeited?.includes(seed) === true;
  const recordAnswer = async () => {
    const seenAnswers = listAnswerKeys(level);
    const isNew = seenAnswers.some((key) => !readGrade().seenAnswers?.includes(key));
    if (policy === 2 && isNew) await record({ ...readGrade(), seenAnswers });
  };
  const recordHints = async (hints: RunRecord['hints']) => {
    const canBeGraded = credit !== 'practice' || readGrade().seed === seed;
    if (canBeGraded && hasSeenAnswerHint(level, hints)) await recordAnswer();
  };
  // Even the debrief of a practice run explains the cause, which a graded run can then have.
  const recordDebrief = async ({ outcome }: RunRecord) => {
    const canMatter = getRemainingRuns(config, grades.get(), level.id) > 0 || readGrade().current;
    if (outcome !== 'running' && canMatter && getLevelActivity(level).hasDiagnosis) await recordAnswer();
  };
  let gradedStage = '';
  const recordPoints = async () => {
    await prepareDesignScores(storage, session);
    const { world } = session.frame();
    const stage = `${world.goal.outcome} ${getStage(world)}`;
    if (stage === gradedStage) return;
    gradedStage = stage;
    const report = getCurrentReport(session, policy);
    const circumstances = {
      hasDiagnosis: getLevelActivity(level).hasDiagnosis,
      hasSeenAnswer: hasSeenAnswer(),
    };
    const hasFailed = world.goal.outcome === 'lost' || getOutcome(session) === 'lost';
    const status = report.medal !== 'none' ? 'passed' : hasFailed ? 'failed' : undefined;
    const points = policy === 2 ? gradeLab(report, circumstances) : gradeRun(report);
    const result: LabResult = { points, ...(status && { status }) };
    // Under policy 1, points are never withdrawn.
    const isFinal = policy === 1 || world.goal.outcome !== 'running';
    await record({
      ...(isFinal ? combineResults(earlier, result) : { ...earlier, current: result }),
      runs,
      ...(isSeedFixed && { seed }),
    });
  };
  return {
    hasSeenAnswer,
    recordHints,
    async save(run) {
      await recordHints(run.hints);
      if (credit === 'practice') {
        await recordDebrief(run);
        return writeCurrentRun(storage, run);
      }
      // Testing a design takes seconds, during which the page may be closed.
      if (run.outcome === 'running' && getLevelActivity(level).isSlowToVerify)
        await writeGradedRun(storage, run);
      // The points come first, because a finished run is never graded again.
      await recordPoints();
      await recordDebrief(run);
      await writeGradedRun(storage, run);
    },
  };
}
