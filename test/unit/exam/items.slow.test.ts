import { basename } from 'node:path';
import { describe, expect, it } from 'vitest';
import { formNames, listObjectiveCaseStudyIds, type QuestionDefinition } from '#exam';
import { contentLanguageIds } from '#i18n/languages';
import { checkQuestion } from '../../../src/courseware/questions/check-question.ts';
import { getFormFile, listModuleObjectives } from '../../../src/courseware/questions/parallel-forms.ts';
import {
  measureBlindScores,
  measureExams,
  measureParallelForm,
  measureShares,
  missesTarget,
} from '../../../src/courseware/questions/quality/bank-statistics.ts';
import {
  findQualityProblems,
  findVariationProblems,
} from '../../../src/courseware/questions/quality/question-checks.ts';
import {
  readBuiltInQuestions,
  readQuestionBank,
} from '../../../src/courseware/questions/read-question-bank.ts';
import {
  listBuiltInQuestionFiles,
  listRetiredQuestionFiles,
  readQuestionFile,
} from '../../../src/courseware/questions/read-questions.ts';
import { findAnswerKeyErrors } from '../../../src/courseware/questions/validate-question.ts';
import { sample } from '../../support/sample.ts';

const read = (paths: readonly string[], origin: 'active' | 'retired') =>
  paths.map((path) => ({ name: basename(path), origin, items: readBuiltInQuestions([path]) }));
const files = read(listBuiltInQuestionFiles(), 'active');
const allQuestions = files.flatMap(({ items }) => items);
const bank = readQuestionBank();

/** Checks the number of options that are marked correct, for each kind of question. */
const hasValidCorrectCount: Readonly<
  Record<QuestionDefinition['kind'], (count: number, item: QuestionDefinition) => boolean>
> = {
  single: (count) => count === 1,
  multiple: (count, { options }) => count > 1 && count < options.length,
  sequence: (count) => count === 0,
  match: (count) => count === 0,
  hotArea: (count) => count === 1,
};

describe('built-in questions', () => {
  it.each([...files, ...read(listRetiredQuestionFiles(), 'retired')])(
    'in $origin $name pass validation',
    ({ items, origin }) => {
      const errors = items.flatMap((question): readonly unknown[] => {
        const found = checkQuestion(question, origin, { keysOnly: true });
        return found.ok ? found.value.keyErrors : found.error;
      });
      expect(errors).toEqual([]);
      if (origin === 'active') expect(items.flatMap(findQualityProblems)).toEqual([]);
    },
  );

  it('keep their answer keys on other seeds and with other unstated details', () => {
    // Variations take three times as long as all other checks together.
    expect(sample(allQuestions, 24).flatMap(findVariationProblems)).toEqual([]);
  });

  it('meet the targets for size, style, blind scores and overlap between forms', () => {
    expect(allQuestions.length).toBeGreaterThanOrEqual(320);
    const planning = bank.exams.find(({ id }) => id === 'planning') ?? expect.fail();
    for (const { objective } of planning.tasks)
      expect(listObjectiveCaseStudyIds(bank.items, objective).length, objective).toBeGreaterThanOrEqual(4);
    const statistics = [
      ...measureShares(allQuestions),
      ...measureBlindScores(allQuestions),
      ...measureExams(bank),
    ];
    expect(statistics.filter(missesTarget)).toEqual([]);
  });

  it('meet the targets for style and blind scores within the Server+ set', () => {
    const set = allQuestions.filter(({ item }) => item.objective.startsWith('server-plus.'));
    expect(set.length).toBeGreaterThanOrEqual(50);
    expect([...measureShares(set), ...measureBlindScores(set)].filter(missesTarget)).toEqual([]);
  });

  it('name hardware parts in words in their exhibits', () => {
    const texts = bank.items.flatMap(({ text }) => Object.values(text));
    const lines = texts.flatMap(({ exhibitLines = [] }) => exhibitLines);
    expect(lines).toContain('A component has failed: power supply 2 of SRV1.');
    expect(lines.filter((line) => /\w\/(psu|bay|hba|nic|controller|battery)/.test(line))).toEqual([]);
  });

  it('have unique IDs, a valid number of correct options and text in every language', () => {
    const ids = allQuestions.map(({ item }) => item.id);
    expect(ids.filter((id, index) => ids.indexOf(id) !== index)).toEqual([]);
    for (const { item } of allQuestions) {
      const count = item.options.filter(({ right }) => right === true).length;
      expect([item.id, hasValidCorrectCount[item.kind](count, item)]).toEqual([item.id, true]);
      expect([item.id, Object.keys(item.text)]).toEqual([
        item.id,
        expect.arrayContaining([...contentLanguageIds]),
      ]);
    }
  });

  it('do not refer to a previous question, because the order is random', () => {
    const questions = allQuestions.flatMap(({ item }) =>
      Object.values(item.text).map(({ question }) => question),
    );
    expect(questions.filter((question) => /^(The same|D(er|ie|as)selbe)/.test(question))).toEqual([]);
  });

  it('cover every objective', () => {
    const covered = new Set(allQuestions.map(({ item }) => item.objective));
    expect(bank.objectives.filter(({ id }) => !covered.has(id))).toEqual([]);
  });
});

it.each(formNames)('parallel form %s passes validation, and is no easier to guess than the bank', (name) => {
  const file = readQuestionFile(getFormFile(name), listModuleObjectives());
  const form = file.ok ? file.value : expect.fail();
  for (const question of form)
    expect(checkQuestion(question, 'parallelForm')).toMatchObject({
      value: { keyErrors: [], qualityErrors: [] },
    });
  expect(measureParallelForm(name, form, allQuestions).filter(missesTarget)).toEqual([]);
});

/** Returns a copy of the question in which an incorrect option is marked correct. */
function withWrongAnswerKey({ options, ...item }: QuestionDefinition): QuestionDefinition {
  const [first, second] = [options.find(({ right }) => right), options.find(({ right }) => !right)];
  const swap = options.map(({ right: _, ...option }) =>
    option.id === second?.id ? { ...option, right: true as const } : option,
  );
  expect(first).toBeDefined();
  return { ...item, options: swap };
}

it('validation detects a wrong answer key and identifies the option', () => {
  const single = allQuestions.filter(({ item }) => item.kind === 'single');
  for (const { item, locate } of single.slice(0, 10)) {
    const validation = findAnswerKeyErrors(withWrongAnswerKey(item), locate);
    const right = item.options.find((option) => option.right)?.id;
    expect(validation.ok && validation.value.map(({ option }) => option)).toContain(right);
  }
});

it('the browser receives text and answer keys but no validation steps', () => {
  const { items } = bank;
  expect(items).toHaveLength(allQuestions.length);
  for (const item of items) {
    const screenKeys = item.kind === 'hotArea' ? ['screen'] : [];
    const studyKeys = item.study === undefined ? [] : ['study'];
    const keys = [
      'id',
      'kind',
      'objective',
      'options',
      'reference',
      'text',
      ...screenKeys,
      ...studyKeys,
      ...(item.point ? ['point'] : []),
      ...(item.exhibit ? ['exhibit'] : []),
    ];
    // Only a picture needs its setup, and never the assertions that could reveal the answer.
    const isPicture = item.exhibit?.kind === 'console' || item.exhibit?.kind === 'clusterView';
    expect(JSON.stringify(item.exhibit ?? {}), item.id).not.toMatch(
      isPicture ? /"refused"/ : /"given"|"steps"/,
    );
    expect(Object.keys(item).toSorted()).toEqual(keys.toSorted());
    for (const option of item.options)
      expect(Object.keys(option)).toEqual(['id', 'isRight', ...screenKeys.map(() => 'at')]);
    for (const text of Object.values(item.text))
      expect(text.story === undefined).toBe(studyKeys.length === 0);
  }
});
