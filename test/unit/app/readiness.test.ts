import { describe, expect, it } from 'vitest';
import {
  createExamAttempt,
  createExamEvidence,
  type ExamQuestion,
  examSchema,
  gradeExam,
  type QuestionBank,
} from '#exam';
import { DAY_MS, shuffled } from '#kernel';
import {
  type AnswerEvent,
  type AnswerHistory,
  parseAnswerHistory,
  recordAnswerEvent,
  recordExamReview,
  recordRevealedKeys,
} from '../../../src/app/platform/progress/answer-history.ts';
import { LABS_BY_PAGE } from '../../../src/app/platform/progress/labs-by-page.ts';
import { emptyProgress, type Progress, parseProgress } from '../../../src/app/platform/progress/progress.ts';
import { assessQuestion, assessReadiness } from '../../../src/app/platform/progress/readiness.ts';
import {
  getReviewQueue,
  parseReviewSchedule,
  recordReview,
} from '../../../src/app/platform/progress/review-schedule.ts';
import { createQuestions, emptyHistory, START } from '../../support/study-fixtures.ts';

const withPage = (index: number) => ({
  reference: { handbook: index < 15 ? 'quorum' : 'failback', facts: [] },
});
const [run, plan] = [createQuestions('run', 20, withPage), createQuestions('plan', 20)];
const exam = examSchema.parse({
  id: 'practice-exam',
  minutes: 20,
  pass: 0.65,
  attempts: { count: 2, waitHours: 24 },
  saveAndReturn: true,
  tasks: ['run', 'plan'].map((objective) => ({ objective, items: 5 })),
  text: {},
});
const bank: QuestionBank = {
  objectives: ['run', 'plan'].map((id) => ({ id, exam: '70-284', source: 'test', text: {} })),
  items: [...run, ...plan],
  rooms: [],
  exams: [exam],
};
const objectivesByLevel = { '01-run': ['run'], '02-both': ['run', 'plan'] };
const levels = Object.keys(objectivesByLevel).map((id) => ({ id, course: null }));
const won = (id: string) => parseProgress({ levels: { [id]: { medal: 'gold', runs: 1, wins: 1 } } });

const assess = (history: AnswerHistory, progress: Progress = emptyProgress) =>
  assessReadiness('70-284', { bank, levels, objectivesByLevel, history, progress });

const answer = (
  history: AnswerHistory,
  items: readonly ExamQuestion[],
  outcome: AnswerEvent['outcome'],
  day = 0,
) => items.reduce((before, { id }) => recordAnswerEvent(before, id, outcome, START + day * DAY_MS), history);

/** Takes the practice exam, giving the same answer to every question, and opens its review. */
function takeExam(history: AnswerHistory, given: readonly string[], day: number, from = bank): AnswerHistory {
  const drawn = createExamAttempt(exam, from, 7);
  const sitting = { ...drawn, tasks: drawn.tasks.map((task) => ({ ...task, answer: [...given] })) };
  const result = gradeExam(exam, sitting, from, new Map());
  const finishedAt = START + day * DAY_MS;
  const evidence = createExamEvidence(exam, from, { begunAt: START, finishedAt, sitting, rooms: {}, result });
  return recordExamReview(history, evidence, from.items, finishedAt);
}

const listAsked = ({ exams }: AnswerHistory) => exams.flatMap(({ questions }) => questions);

const allCorrect = answer(emptyHistory, bank.items, 'correct');

describe('the credit for a question', () => {
  it.each<[string, number | undefined]>([
    ['correct@0', 1],
    ['skipped@0', 0],
    ['revealed@0', undefined],
    ['revealed@0 correct@1', 0],
    ['correct@0 correct@1', 1],
    ['correct@0 incorrect@1', 0],
    ['incorrect@0 correct@1 correct@2 correct@4 correct@6', 0],
    ['incorrect@0 correct@3', 0.5],
    ['incorrect@0 revealed@2 correct@3', 0],
    ['incorrect@0 correct@3 correct@6 correct@9', 1],
  ])('after %s (by day) is %s', (story, credit) => {
    const events = story.split(' ').map((step) => {
      const [outcome, day] = step.split('@');
      return { outcome: outcome as AnswerEvent['outcome'], at: START + Number(day) * DAY_MS };
    });
    expect(assessQuestion(events)?.credit).toBe(credit);
  });

  it('is reset by an incorrect answer after the clock was set back', () => {
    const history = answer(allCorrect, run, 'incorrect', -30);
    expect(assess(history).objectives[0]?.score).toBe(0);
  });
});

describe('careless study', () => {
  it('is not started if only labs are completed', () => {
    expect(assess(emptyHistory, won('02-both'))).toMatchObject({ status: 'notStarted', completedLabs: 1 });
  });

  it('gives no rating for three correct answers, however often they are repeated', () => {
    const history = [0, 5, 10, 15].reduce(
      (all, day) => answer(all, run.slice(0, 3), 'correct', day),
      emptyHistory,
    );
    const { status, objectives } = assess(history);
    expect(status).toBe('insufficient');
    expect(objectives[0]).toMatchObject({ rating: 'unrated', score: null, answered: 3, answersNeeded: 2 });
  });

  it('gives no credit for repeating answers after seeing the key, even in a passed exam', () => {
    const drilled = answer(answer(emptyHistory, bank.items, 'incorrect'), bank.items, 'correct', 0.1);
    const { status, objectives, attempts } = assess(takeExam(drilled, ['a'], 1), won('02-both'));
    expect(attempts).toMatchObject([{ isPassed: true }]);
    expect(status).toBe('gaps');
    expect(objectives[0]).toMatchObject({ rating: 'weak', score: 0, relearning: 20 });
  });

  it('counts skipped questions as incorrect', () => {
    const history = answer(answer(emptyHistory, run.slice(0, 10), 'correct'), run.slice(10), 'skipped');
    expect(assess(history).objectives[0]).toMatchObject({ rating: 'weak', score: 0.5 });
  });

  it('does not count blank exam questions as answered, even if an earlier release stored them as skipped', () => {
    const blank = takeExam(emptyHistory, [], 0);
    expect(assess(blank)).toMatchObject({ answered: 0, lastAnsweredAt: null, attempts: [{ points: 0 }] });
    const skipped = listAsked(blank).map((id) => [id, [{ at: START, outcome: 'skipped' }]]);
    expect(assess(parseAnswerHistory({ ...blank, questions: Object.fromEntries(skipped) })).answered).toBe(0);
    expect(assess(parseAnswerHistory(answer(blank, run, 'skipped', 1))).answered).toBe(run.length);
  });

  it('gives no credit for reading the keys of a blank exam and retaking it', () => {
    const blank = takeExam(emptyHistory, [], 0);
    const read = recordRevealedKeys(blank, listAsked(blank), START);
    const { objectives, answered } = assess(takeExam(read, ['a'], 1));
    expect([answered, ...objectives.map(({ score }) => score)]).toEqual([10, 0, 0]);
  });

  it('gives no credit for reopening a review just before a repeat', () => {
    const ids = run.map(({ id }) => id);
    const reopened = recordRevealedKeys(answer(emptyHistory, run, 'incorrect'), ids, START + 9 * DAY_MS);
    expect(assess(answer(reopened, run, 'correct', 9.1)).objectives[0]?.score).toBe(0);
  });

  it('rarely rates a guesser fair, and never strong, at any point in two passes through the bank', () => {
    const best = Array.from({ length: 500 }, (_, seed) => {
      let history = emptyHistory;
      return [...run, ...run].map((item, index) => {
        const isLucky = shuffled(item.options, seed, `guess ${index}`)[0]?.isRight;
        history = answer(history, [item], isLucky ? 'correct' : 'incorrect', index);
        return assess(history).objectives[0]?.rating;
      });
    });
    expect(best.filter((ratings) => ratings.includes('strong'))).toHaveLength(0);
    expect(best.filter((ratings) => ratings.includes('fair')).length / best.length).toBeLessThan(0.05);
    expect(new Set(best.map((ratings) => ratings.at(-1)))).toEqual(new Set(['weak']));
  });
});

describe('thorough study', () => {
  it('is strong only after half of the questions', () => {
    const rateAfter = (count: number) =>
      assess(answer(emptyHistory, run.slice(0, count), 'correct')).objectives[0];
    expect(rateAfter(9)).toMatchObject({ rating: 'fair', score: 1, answersNeeded: 1 });
    expect(rateAfter(10)).toMatchObject({ rating: 'strong', answersNeeded: 0 });
  });

  it('needs a lab in each objective and a pass in the latest exam for the highest status', () => {
    const passed = takeExam(allCorrect, ['a'], 1);
    expect(assess(allCorrect, won('02-both'))).toMatchObject({ status: 'progressing', focus: null });
    expect(assess(passed, won('01-run'))).toMatchObject({
      status: 'progressing',
      focus: { objective: { id: 'plan' }, nextLab: '02-both' },
    });
    expect(assess(passed, won('02-both'))).toMatchObject({ status: 'strong', answered: 40, labs: 2 });
    expect(assess(takeExam(passed, ['b'], 2), won('02-both')).status).toBe('progressing');
  });

  it('recovers from incorrect answers through spaced reviews', () => {
    const missed = answer(emptyHistory, run, 'incorrect');
    const relearned = answer(answer(missed, run, 'correct', 3), run, 'correct', 10);
    expect(assess(relearned).objectives[0]).toMatchObject({ rating: 'strong', relearning: 0 });
  });

  it('earns full credit for blank exam questions whose keys were not requested', () => {
    const history = answer(takeExam(emptyHistory, [], 0), bank.items, 'correct', 0.01);
    expect(assess(history).objectives.map(({ score }) => score)).toEqual([1, 1]);
  });

  it.each([10, 60, 24 * 60])(
    'gains credit from each spaced review when checking every %i minutes',
    (minutes) => {
      let [history, schedule] = [emptyHistory, parseReviewSchedule(null)];
      const credits: (number | undefined)[] = [];
      for (let at = START; credits.length < 4; at += minutes * 60_000) {
        const { due, fresh } = getReviewQueue(run.slice(0, 1), schedule, new Date(at));
        for (const { id } of [...due, ...fresh]) {
          const isCorrect = credits.length > 0;
          history = recordAnswerEvent(history, id, isCorrect ? 'correct' : 'incorrect', at);
          schedule = recordReview(schedule, id, isCorrect, new Date(at));
          credits.push(assessQuestion(history.questions[id] ?? [])?.credit);
        }
      }
      expect(credits).toEqual([0, 0, 0.5, 1]);
    },
  );

  it('counts an exam once, however often its result is opened', () => {
    const once = takeExam(emptyHistory, ['a'], 0);
    expect(takeExam(once, ['a'], 0)).toEqual(once);
  });
});

it('recommends the weakest objective, and the page and the lab for the topic of its missed questions', () => {
  const history = answer(answer(emptyHistory, run.slice(0, 2), 'correct'), run.slice(17), 'incorrect');
  expect(assess(emptyHistory).objectives[0]).toMatchObject({ nextPage: 'quorum', nextLab: '01-run' });
  expect(assess(history, won('01-run')).focus).toMatchObject({
    objective: { id: 'run' },
    nextPage: 'failback',
    nextLab: LABS_BY_PAGE['failback']?.[0],
    suggestedFilter: 'unseen',
  });
});

it('recommends a lab that counts toward a strong objective that has none', () => {
  const history = answer(allCorrect, run.slice(19), 'incorrect');
  expect(assess(history).objectives[0]).toMatchObject({ rating: 'strong', nextLab: '01-run' });
});

it('ignores retired questions and the exams that consisted of them', () => {
  const retired = { ...bank, items: bank.items.map((item) => ({ ...item, id: `old-${item.id}` })) };
  const history = takeExam(answer(emptyHistory, retired.items, 'correct'), ['a'], 1, retired);
  expect(assess(history)).toEqual(assess(emptyHistory));
});
