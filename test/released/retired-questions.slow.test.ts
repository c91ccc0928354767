import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import {
  applyExamAction,
  createExamAttempt,
  createExamEvidence,
  examSchema,
  getCorrectAnswer,
  gradeExam,
  listObjectiveCaseStudyIds,
  type QuestionBank,
} from '#exam';
import { hashOf } from '#kernel';
import { readCustomExamContent, selectBankForExam } from '../../src/courseware/questions/custom-content.ts';
import { readQuestionBank } from '../../src/courseware/questions/read-question-bank.ts';
import { readRetiredQuestions } from '../../src/courseware/questions/retired-questions.ts';
import { findSuccessors } from '../../src/courseware/questions/successors.ts';
import { releases } from '../../src/released/releases.ts';
import { createDataFolder, runSim } from '../support/questions.ts';
import { readReleasedBank } from './released-bank.ts';

/** The last bank from before performance tasks were added and questions were retired. */
const released = await readReleasedBank('8a3d0fce');
/** The last bank from before case study questions had a `point`. */
const later = await readReleasedBank('265d97c9');
const [current, retired] = [readQuestionBank(), readRetiredQuestions()];

const customExam = (id: string, task: object) => ({
  id,
  minutes: 300,
  pass: 0.65,
  attempts: { count: 1, waitHours: 1 },
  saveAndReturn: false,
  tasks: [task],
  text: { en: { title: 'Ours', lead: 'A custom exam.' } },
});

it('every released question is active or retired, and each retired one has an active successor', () => {
  const ids = [...current.items, ...retired].map(({ id }) => id);
  expect(new Set(ids).size).toBe(ids.length);
  expect(released.items.filter(({ id }) => !ids.includes(id))).toEqual([]);
  const successors = findSuccessors(retired, current.items);
  expect(retired.filter(({ id }) => !current.items.some((item) => item.id === successors[id]))).toEqual([]);
  expect(successors['293-scanner-uploads-scattered']).toBe('293-uploads-must-reach-one-host');
});

it.each(releases.slice(0, -1).map(({ commit }) => commit))(
  'every question of %s keeps its options, key and exhibit',
  async (commit) => {
    const { items } = await readReleasedBank(commit);
    const summarize = ({ id, kind, options, text }: QuestionBank['items'][number]) =>
      JSON.stringify([id, kind, options, text['en']?.exhibitLines === undefined]);
    const kept = new Set([...current.items, ...retired].map(summarize));
    expect(items.map(summarize).filter((summary) => !kept.has(summary))).toEqual([]);
  },
);

// The digests were recorded with the selection code of release 265d97c9.
it.each([
  ['8a3d0fce', released, 'aa2595d6e23f7c42'],
  ['265d97c9', later, '180cbbfd92eca990'],
])('the bank of release %s still yields the same forms', (_, bank, digest) => {
  const forms = bank.exams.flatMap((exam) =>
    Array.from({ length: 50 }, (_, seed) => createExamAttempt(exam, bank, seed)),
  );
  expect(hashOf(forms)).toBe(digest);
});

it('a released bank is not topped up with retired questions that it still contains', () => {
  const exam = examSchema.parse(customExam('ours', { objective: '70-284.directory', items: 40 }));
  const ids = selectBankForExam('ours', later, { ...later, exams: [exam] }).items.map(({ id }) => id);
  expect(ids.length).toBeGreaterThan(later.items.length);
  expect(new Set(ids).size).toBe(ids.length);
});

it('the largest custom exams that the release accepted still draw in full, active questions first', () => {
  const exams = released.objectives.map(({ id: objective }, index) => {
    const pool = released.items.filter((item) => item.objective === objective && item.study === undefined);
    const cases = listObjectiveCaseStudyIds(released.items, objective).length;
    return customExam(`ours-${index}`, {
      objective,
      items: Math.min(60, pool.length),
      ...(cases > 0 && { cases }),
    });
  });
  const folder = createDataFolder(Object.fromEntries(exams.map((exam) => [`exams/${exam.id}.yaml`, exam])));
  const { stock, errors } = readCustomExamContent(current, folder);
  expect([errors, stock?.exams.length]).toEqual([[], exams.length]);
  // Other exams in the same folder must not receive the retired questions.
  expect(stock?.items).toEqual(current.items);
  for (const exam of stock?.exams ?? []) {
    const { objective, items: requested } = exam.tasks[0] ?? expect.fail();
    const drawn = createExamAttempt(exam, selectBankForExam(exam.id, current, stock), 1).tasks.map(
      ({ id }) => id,
    );
    const countIn = (items: typeof retired) =>
      items.filter((item) => item.study === undefined && drawn.includes(item.id)).length;
    const available = current.items.filter(
      (item) => item.objective === objective && item.study === undefined,
    );
    const active = Math.min(requested, available.length);
    expect([countIn(current.items), countIn(retired)], objective).toEqual([active, requested - active]);
  }
});

it('evidence of a custom exam that drew released questions still verifies, including the draw', async () => {
  const file = customExam('ours', { objective: '70-223.cluster-service', items: 40 });
  const folder = createDataFolder({ 'exams/ours.yaml': file });
  const exam = examSchema.parse(file);
  const blank = applyExamAction(createExamAttempt(exam, released, 7), { act: 'finish' }, 60_000);
  const keys = new Map(released.items.map((item) => [item.id, [...getCorrectAnswer(item)]]));
  const sitting = {
    ...blank,
    tasks: blank.tasks.map((task) => ({ ...task, answer: keys.get(task.id) ?? [] })),
  };
  const result = gradeExam(exam, sitting, released, new Map());
  const evidence = createExamEvidence(exam, released, {
    begunAt: 1,
    finishedAt: 2,
    sitting,
    rooms: {},
    result,
  });
  writeFileSync(join(folder, 'evidence.json'), JSON.stringify(evidence));
  const { code, text } = await runSim('evidence', join(folder, 'evidence.json'), '--data', folder);
  expect([code, text]).toEqual([0, expect.stringContaining('1000 points')]);
  expect(text).not.toContain('not verified');
});

it('an appeal can still validate the key of a retired question', async () => {
  const { code, text } = await runSim('items', '--only', retired[0]?.id ?? '');
  expect([code, text]).toEqual([0, 'Questions checked: 1. Answer key errors: 0.']);
});
