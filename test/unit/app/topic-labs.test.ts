import { objectivesByLevel, stock } from 'virtual:items';
import { expect, it } from 'vitest';
import { handbookPages } from '../../../src/app/handbook/pages.ts';
import { recordAnswerEvent } from '../../../src/app/platform/progress/answer-history.ts';
import { levelsInTeachingOrder as levels } from '../../../src/app/platform/progress/course-order.ts';
import { LABS_BY_PAGE } from '../../../src/app/platform/progress/labs-by-page.ts';
import { emptyProgress } from '../../../src/app/platform/progress/progress.ts';
import { assessObjective } from '../../../src/app/platform/progress/readiness.ts';
import { findLabForQuestion } from '../../../src/app/platform/progress/topic-labs.ts';
import { createQuestion, emptyHistory, START } from '../../support/study-fixtures.ts';

const input = { bank: stock, levels, objectivesByLevel, history: emptyHistory, progress: emptyProgress };
const levelIds = levels.map(({ id }) => id);

it('lists only existing pages and levels, and every page that a question refers to', () => {
  const pages = Object.keys(LABS_BY_PAGE);
  expect(pages.filter((page) => !handbookPages.some(({ id }) => id === page))).toEqual([]);
  expect(
    Object.values(LABS_BY_PAGE)
      .flat()
      .filter((id) => !levelIds.includes(id)),
  ).toEqual([]);
  expect(
    stock.items.map(({ reference }) => reference?.handbook ?? '').filter((page) => !pages.includes(page)),
  ).toEqual([]);
});

it('counts every level toward an objective, including those that cannot be exam labs', () => {
  const counted = stock.objectives.flatMap((objective) => assessObjective(objective, input).labs);
  expect(new Set(counted)).toEqual(new Set(levelIds));
});

it('rates an objective strong after correct answers to all of its questions, however few', () => {
  for (const objective of stock.objectives) {
    const items = stock.items.filter((item) => item.objective === objective.id);
    const assess = (answered: typeof items) =>
      assessObjective(objective, {
        ...input,
        history: answered.reduce((all, { id }) => recordAnswerEvent(all, id, 'correct', START), emptyHistory),
      });
    expect(assess([]), objective.id).toMatchObject({
      rating: 'unrated',
      answersNeeded: Math.min(5, items.length),
    });
    expect(assess(items.slice(0, 2)).rating, objective.id).toBe('unrated');
    expect(assess(items), objective.id).toMatchObject({ rating: 'strong', answersNeeded: 0 });
  }
});

it('leads from every missed question to its own page and lab', () => {
  for (const objective of stock.objectives)
    for (const item of stock.items.filter((one) => one.objective === objective.id)) {
      const history = recordAnswerEvent(emptyHistory, item.id, 'incorrect', START);
      expect(assessObjective(objective, { ...input, history }), item.id).toMatchObject({
        nextPage: item.reference?.handbook,
        nextLab: findLabForQuestion(item),
      });
    }
});

it('leads from every question about backups to a lab that teaches them', () => {
  const questions = stock.items.filter(({ reference }) =>
    /backup|restore|asr/.test(reference?.handbook ?? ''),
  );
  const teachesBackups = (id: string | null) =>
    levels.some((level) => level.id === id && level.course?.skills.includes('backup'));
  expect(questions.length).toBeGreaterThan(0);
  expect(questions.filter((item) => !teachesBackups(findLabForQuestion(item)))).toEqual([]);
});

it.each([
  ['evs-resources', '70-284.protocols', '19-four-ways-in'],
  ['evs-resources', '70-285.upgrade', '04-first-virtual-server'],
  ['extending-volumes', '70-284.storage', null],
])('selects the lab for the page %s and the objective %s', (handbook, objective, lab) => {
  expect(findLabForQuestion(createQuestion('q', objective, { reference: { handbook, facts: [] } }))).toBe(
    lab,
  );
});
