import { draw, shuffled } from '#kernel';
import type { Exam } from './exam-schema.ts';
import type { PracticeItem } from './item-schema.ts';
import type { Sitting, Task } from './sitting.ts';
import type { Stock } from './stock.ts';

/** Returns the IDs of the case studies for an exam objective. */
export const studiesOf = (items: readonly PracticeItem[], objective: string): readonly string[] => [
  ...new Set(items.flatMap((item) => (item.objective === objective && item.study ? [item.study] : []))),
];

/** Picks `count` questions. A topic (`point`) is repeated only if there are too few distinct ones. */
function withNewPoints(
  items: readonly PracticeItem[],
  count: number,
  before: readonly PracticeItem[],
): readonly PracticeItem[] {
  const all = [...before, ...items];
  const isNew = (item: PracticeItem) =>
    item.point === undefined || all.find(({ point }) => point === item.point) === item;
  return [...items.filter(isNew), ...items.filter((item) => !isNew(item))].slice(0, count);
}

/**
 * Draws an exam's tasks deterministically from the seed. The questions in a case study stay together, and
 * labs come last.
 */
export function beginSitting(
  exam: Exam,
  { items, rooms }: Pick<Stock, 'items' | 'rooms'>,
  seed: number,
): Sitting {
  const asked = ({ id, objective }: PracticeItem): Task => ({
    kind: 'item',
    id,
    objective,
    isFlagged: false,
    answer: [],
    at: null,
  });
  const questions: PracticeItem[] = [];
  for (const { objective, items: count } of exam.tasks) {
    const alone = items.filter((item) => item.objective === objective && item.study === undefined);
    questions.push(...withNewPoints(shuffled(alone, seed, objective), count, questions));
  }
  const studies = exam.tasks.flatMap(({ objective, cases: count = 0 }) =>
    shuffled(studiesOf(items, objective), seed, `cases of ${objective}`)
      .slice(0, count)
      .flatMap((study) => items.filter((item) => item.study === study).map(asked)),
  );
  const taken = new Set<string>();
  const drawn: Task[] = [];
  for (const { objective, rooms: count } of exam.tasks) {
    const free = rooms.filter(({ level, objectives }) => objectives.includes(objective) && !taken.has(level));
    for (const { level: id } of shuffled(free, seed, `rooms of ${objective}`).slice(0, count)) {
      taken.add(id);
      const { value } = draw(undefined, seed, id);
      const times = { begunAt: null, endedAt: null };
      drawn.push({ kind: 'room', id, objective, isFlagged: false, seed: value % 1_000_000, ...times });
    }
  }
  return {
    exam: exam.id,
    seed,
    tasks: [...shuffled(questions.map(asked), seed, 'questions'), ...studies, ...drawn],
    now: 0,
    finishedAt: null,
  };
}
