import { basename } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Item } from '#exam';
import { proveItem } from '../../../src/cli/items/prove-item.ts';
import { builtInItems, readItems, readObjectives } from '../../../src/cli/items/read-items.ts';
import { readStock } from '../../../src/cli/items/read-stock.ts';

const objectives = readObjectives();
const files = builtInItems().map((path) => {
  const read = readItems(path, objectives.ok ? objectives.value : []);
  expect(read.ok ? [] : read.error).toEqual([]);
  return { name: basename(path), items: read.ok ? read.value : [] };
});
const written = files.flatMap(({ items }) => items);

/** Checks the number of options that are marked correct, for each kind of question. */
const isCountOf: Readonly<Record<Item['kind'], (count: number, item: Item) => boolean>> = {
  single: (count) => count === 1,
  multiple: (count, { options }) => count > 1 && count < options.length,
  sequence: (count) => count === 0,
  match: (count) => count === 0,
  hotArea: (count) => count === 1,
};

describe('built-in questions', () => {
  it.each(files)('in $name have answer keys that the simulator confirms', ({ items }) => {
    const found = items.map(({ item, locate }) => proveItem(item, locate));
    expect(found.flatMap((proved): readonly unknown[] => (proved.ok ? proved.value : proved.error))).toEqual(
      [],
    );
  });

  it('have unique IDs, a valid number of correct options and text in every language', () => {
    const ids = written.map(({ item }) => item.id);
    expect(ids.filter((id, index) => ids.indexOf(id) !== index)).toEqual([]);
    for (const { item } of written) {
      const count = item.options.filter(({ right }) => right === true).length;
      expect([item.id, isCountOf[item.kind](count, item)]).toEqual([item.id, true]);
      expect([item.id, Object.keys(item.text).toSorted()]).toEqual([item.id, ['de', 'en']]);
    }
  });

  it('do not refer to a previous question, because the order is random', () => {
    const questions = written.flatMap(({ item }) => Object.values(item.text).map(({ question }) => question));
    expect(questions.filter((question) => /^(The same|D(er|ie|as)selbe)/.test(question))).toEqual([]);
  });

  it('cover every objective', () => {
    const asked = new Set(written.map(({ item }) => item.objective));
    expect((objectives.ok ? objectives.value : []).filter(({ id }) => !asked.has(id))).toEqual([]);
  });
});

/** Returns a copy of the question in which an incorrect option is marked correct. */
function turned({ options, ...item }: Item): Item {
  const [first, second] = [options.find(({ right }) => right), options.find(({ right }) => !right)];
  const swap = options.map(({ right: _, ...option }) =>
    option.id === second?.id ? { ...option, right: true as const } : option,
  );
  expect(first).toBeDefined();
  return { ...item, options: swap };
}

it('validation detects a wrong answer key and identifies the option', () => {
  const single = written.filter(({ item }) => item.kind === 'single');
  for (const { item, locate } of single.slice(0, 10)) {
    const proved = proveItem(turned(item), locate);
    const right = item.options.find((option) => option.right)?.id;
    expect(proved.ok && proved.value.map(({ option }) => option)).toContain(right);
  }
});

it('the browser receives text and answer keys but no validation steps', () => {
  const { items } = readStock();
  expect(items).toHaveLength(written.length);
  for (const item of items) {
    const drawn = item.kind === 'hotArea' ? ['screen'] : [];
    const told = item.study === undefined ? [] : ['study'];
    const keys = [
      'id',
      'kind',
      'objective',
      'options',
      'text',
      ...drawn,
      ...told,
      ...(item.point ? ['point'] : []),
    ];
    expect(Object.keys(item).toSorted()).toEqual(keys.toSorted());
    for (const option of item.options)
      expect(Object.keys(option)).toEqual(['id', 'isRight', ...drawn.map(() => 'at')]);
    for (const text of Object.values(item.text)) expect(text.story === undefined).toBe(told.length === 0);
  }
});
