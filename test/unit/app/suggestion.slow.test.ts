import { objectivesByLevel, stock } from 'virtual:items';
import { afterEach, describe, expect, it, vi } from 'vitest';
import type { ScoreReport } from '#domain';
import { DAY_MS, drawRandom } from '#kernel';
import {
  listAnswerEvents,
  parseAnswerHistory,
  recordAnswerEvent,
} from '../../../src/app/platform/progress/answer-history.ts';
import { coreSteps } from '../../../src/app/platform/progress/core-course.ts';
import {
  findLevel,
  levelsInTeachingOrder,
  offersMark,
} from '../../../src/app/platform/progress/course-order.ts';
import { findTopicOfSource } from '../../../src/app/platform/progress/find-topic.ts';
import { completeStep, isCompleted, moveToStep } from '../../../src/app/platform/progress/learning-path.ts';
import {
  addRunToProgress,
  emptyProgress,
  getLevelProgress,
  type Progress,
} from '../../../src/app/platform/progress/progress.ts';
import { assessObjective } from '../../../src/app/platform/progress/readiness.ts';
import {
  levelReviewKey,
  parseReviewSchedule,
  recordReview,
} from '../../../src/app/platform/progress/review-schedule.ts';
import { scheduleLevelReview } from '../../../src/app/platform/progress/schedule-level-review.ts';
import {
  suggestNext as choose,
  type Learner,
  type Suggestion,
} from '../../../src/app/platform/progress/suggestion.ts';
import { listTaughtQuestions } from '../../../src/app/platform/progress/taught-questions.ts';
import { findLabForQuestion } from '../../../src/app/platform/progress/topic-labs.ts';
import { createInMemoryStore } from '../../../src/app/platform/store/key-value-store.ts';

const START = new Date(2027, 0, 11, 9);
const onDay = (day: number, hour = 9) => new Date(2027, 0, 11 + day, hour);
const [FIRST, CABLING] = ['00-first-five-minutes', '51-cable-the-cluster'];

const suggestNext = (learner: Omit<Learner, 'taught'>, now: Date) =>
  choose({ ...learner, taught: listTaughtQuestions(learner.progress) }, now);

afterEach(() => vi.useRealTimers());

describe('the suggestion', () => {
  const gold = { medal: 'gold', bestLostUserMs: 0, runs: 1, wins: 1 } as const;
  const progress: Progress = { version: 1, levels: { [FIRST]: gold, [CABLING]: gold } };
  const play = (schedule: typeof empty, id: string, at: Date, isGood = true) =>
    recordReview(schedule, levelReviewKey(id), isGood, at, 'level');
  const empty = parseReviewSchedule(null);
  const schedule = play(play(empty, FIRST, START), CABLING, START);
  const nextStep = { kind: 'step', step: { id: 'why-clusters/introduction' } };
  /** Answers the suggested questions, and returns what follows them. */
  const afterQuestions = (learner: Parameters<typeof suggestNext>[0], now: Date) => {
    const first = suggestNext(learner, now);
    const ids = first.kind === 'questions' ? first.ids : [];
    const answered = ids.reduce((all, id) => recordReview(all, id, false, now), learner.schedule);
    return suggestNext({ ...learner, schedule: answered }, new Date(now.getTime() + 3_600_000));
  };

  it('follows the route until the local date changes', () => {
    expect(suggestNext({ progress, schedule }, onDay(0, 23))).toMatchObject(nextStep);
    expect(suggestNext({ progress, schedule }, onDay(1, 0)).kind).toBe('questions');
    expect(afterQuestions({ progress, schedule }, onDay(1))).toMatchObject(nextStep);
  });

  it('repeats a lab some days later, unless it has its mark or a run was finished today', () => {
    expect(afterQuestions({ progress, schedule }, onDay(4))).toEqual({ kind: 'repeat', levelId: CABLING });
    const marked: Progress = {
      ...progress,
      levels: { [FIRST]: gold, [CABLING]: { ...gold, hasMark: true } },
    };
    expect(afterQuestions({ progress: marked, schedule }, onDay(4))).toMatchObject(nextStep);
    const busy = play(schedule, FIRST, onDay(4));
    expect(suggestNext({ progress, schedule: busy }, onDay(4))).toMatchObject(nextStep);
  });

  it('repeats a lab the day after a poor run, and within a week of any number of good runs', () => {
    const poor = play(empty, CABLING, START, false);
    const good = [3, 20, 90].reduce((all, day) => play(all, CABLING, onDay(day)), schedule);
    expect(afterQuestions({ progress, schedule: poor }, onDay(1)).kind).toBe('repeat');
    expect(afterQuestions({ progress, schedule: good }, onDay(96)).kind).toBe('step');
    expect(afterQuestions({ progress, schedule: good }, onDay(97)).kind).toBe('repeat');
  });

  it.each(['gold', 'bronze'] as const)('does not repeat a lab within a day of a %s run', async (medal) => {
    vi.useFakeTimers({ toFake: ['Date'], now: onDay(0, 23) });
    const storage = createInMemoryStore();
    await scheduleLevelReview({ storage }, CABLING, { medal } as ScoreReport);
    const learner = { progress, schedule: parseReviewSchedule(await storage.read('practice')) };
    expect(afterQuestions(learner, onDay(1))).toMatchObject(nextStep);
  });

  it('leaves out due questions that have not been taught, such as those of a placement test', () => {
    const missed = stock.items.reduce((all, { id }) => recordReview(all, id, false, START), empty);
    const suggestion = suggestNext({ progress: emptyProgress, schedule: missed }, onDay(9));
    expect(suggestion).toMatchObject({ kind: 'step', step: { id: FIRST } });
  });

  it('resumes an unfinished run, unless the trainee has skipped its lab', () => {
    const learner = { progress: emptyProgress, schedule: empty, runningLevelId: FIRST };
    expect(suggestNext(learner, START)).toEqual({ kind: 'resume', levelId: FIRST });
    const skipped = moveToStep(emptyProgress, coreSteps[1] ?? expect.fail());
    expect(suggestNext({ ...learner, progress: skipped }, START)).toMatchObject(nextStep);
  });
});

/** The exam objectives of which the core course teaches enough questions for a strong rating. */
const CORE_OBJECTIVES = [
  '70-293.plan-clusters',
  '70-293.recover-nodes',
  '70-284.run-clusters',
  '70-223.cluster-service',
  'server-plus.storage',
  'server-plus.hardware-faults',
];

/** A learner who does whatever is suggested, fails one run in five, and misses a quarter of new questions. */
function createLearner(seed: number) {
  const storage = createInMemoryStore();
  let progress = emptyProgress;
  let draws = 0;
  const succeeds = (percent: number) => drawRandom(undefined, seed, `${draws++}`).value % 100 < percent;
  let schedule = parseReviewSchedule(null);
  let history = parseAnswerHistory(null);
  const answer = (id: string) => {
    const item = stock.items.find((one) => one.id === id) ?? expect.fail(id);
    const slide = findTopicOfSource(undefined, item.reference?.handbook);
    const sources = [findLabForQuestion(item) ?? '', `${slide?.split('/')[0]}/introduction`];
    expect(
      sources.some((source) => isCompleted(progress, source)),
      `${id} was taught`,
    ).toBe(true);
    const isNew = listAnswerEvents(history, id).length === 0;
    const isCorrect = succeeds(isNew ? 75 : 90);
    history = recordAnswerEvent(history, id, isCorrect ? 'correct' : 'incorrect', Date.now());
    schedule = recordReview(schedule, id, isCorrect, new Date());
  };
  /** Returns whether the run succeeded. On their own, the learner often completes a lab without its mark. */
  const play = async (levelId: string, isOnOwn: boolean) => {
    const missing = findLevel(levelId)?.course?.buildsOn.filter((id) => !isCompleted(progress, id));
    expect(missing, `prerequisites of ${levelId}`).toEqual([]);
    expect(isCompleted(progress, levelId)).toBe(isOnOwn);
    const isWon = succeeds(80);
    const medal = isWon ? (succeeds(60) ? 'gold' : 'silver') : 'none';
    const report = { outcome: isWon ? 'won' : 'lost', medal, lostUserMs: 0 } as ScoreReport;
    progress = addRunToProgress(progress, levelId, report);
    const result = { ...getLevelProgress(progress, levelId), hasMark: true } as const;
    if (isOnOwn && medal === 'gold')
      progress = { ...progress, levels: { ...progress.levels, [levelId]: result } };
    await storage.write('practice', schedule);
    await scheduleLevelReview({ storage }, levelId, report);
    schedule = parseReviewSchedule(await storage.read('practice'));
    return isWon;
  };
  return {
    getProgress: () => progress,
    suggest: () => suggestNext({ progress, schedule }, new Date()),
    /** Returns whether the same suggestion may follow, which it may only to retry a failed step. */
    async follow(suggestion: Suggestion): Promise<boolean> {
      if (suggestion.kind === 'questions') for (const id of suggestion.ids) answer(id);
      if (suggestion.kind === 'repeat') await play(suggestion.levelId, true);
      if (suggestion.kind !== 'step') return false;
      progress = moveToStep(progress, suggestion.step);
      if (suggestion.step.kind === 'lab') return !(await play(suggestion.step.id, false));
      progress = completeStep(progress, suggestion.step);
      return false;
    },
    listWeakTopics() {
      const input = { bank: stock, levels: levelsInTeachingOrder, objectivesByLevel, history, progress };
      return CORE_OBJECTIVES.filter((id) => {
        const objective = stock.objectives.find((one) => one.id === id) ?? expect.fail(id);
        return assessObjective(objective, input).rating !== 'strong';
      });
    },
  };
}

const listOffers = (suggestion: Suggestion): readonly string[] => {
  if (suggestion.kind === 'questions') return suggestion.ids;
  return 'levelId' in suggestion ? [suggestion.levelId] : 'step' in suggestion ? [suggestion.step.id] : [];
};

it.each([1, 2, 3])('learner %i, who follows every suggestion, masters the core course', async (seed) => {
  vi.useFakeTimers({ toFake: ['Date'] });
  const learner = createLearner(seed);
  const listOpenSteps = () => coreSteps.filter(({ id }) => !isCompleted(learner.getProgress(), id));
  const listMissingMarks = () =>
    coreSteps.filter(({ id }) => offersMark(id) && !getLevelProgress(learner.getProgress(), id).hasMark);
  const listRemaining = () => [...listOpenSteps(), ...listMissingMarks(), ...learner.listWeakTopics()];
  expect(listMissingMarks()).toHaveLength(13);
  // The learner does up to four things a day, and takes weekends off.
  for (let day = 0; day < 180 && listRemaining().length > 0; day += day % 7 === 4 ? 3 : 1) {
    const offered = new Set<string>();
    for (let turn = 0; turn < 4; turn++) {
      vi.setSystemTime(START.getTime() + day * DAY_MS + turn * 1_800_000);
      const suggestion = learner.suggest();
      const offers = listOffers(suggestion);
      expect(
        offers.filter((id) => offered.has(id)),
        `offered twice on day ${day}`,
      ).toEqual([]);
      expect(suggestion.kind === 'finished' && listOpenSteps().length > 0).toBe(false);
      if (!(await learner.follow(suggestion))) for (const id of offers) offered.add(id);
    }
  }
  expect(listRemaining()).toEqual([]);
});
