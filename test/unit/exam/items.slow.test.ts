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

/** How many options of a question are called right. */
const isCountOf: Readonly<Record<Item['kind'], (count: number, item: Item) => boolean>> = {
  single: (count) => count === 1,
  multiple: (count, { options }) => count > 1 && count < options.length,
  sequence: (count) => count === 0,
  match: (count) => count === 0,
  hotArea: (count) => count === 1,
};

describe('the questions', () => {
  it.each(files)('of $name have keys that the engine confirms', ({ items }) => {
    const found = items.map(({ item, locate }) => proveItem(item, locate));
    expect(found.flatMap((proved): readonly unknown[] => (proved.ok ? proved.value : proved.error))).toEqual(
      [],
    );
  });

  it('have names of their own, right answers, and texts in every language', () => {
    const ids = written.map(({ item }) => item.id);
    expect(ids.filter((id, index) => ids.indexOf(id) !== index)).toEqual([]);
    for (const { item } of written) {
      const count = item.options.filter(({ right }) => right === true).length;
      expect([item.id, isCountOf[item.kind](count, item)]).toEqual([item.id, true]);
      expect([item.id, Object.keys(item.text).toSorted()]).toEqual([item.id, ['de', 'en']]);
    }
  });

  it('do not lean on the one before them, since they are drawn', () => {
    const questions = written.flatMap(({ item }) => Object.values(item.text).map(({ question }) => question));
    expect(questions.filter((question) => /^(The same|D(er|ie|as)selbe)/.test(question))).toEqual([]);
  });

  it('cover every objective', () => {
    const asked = new Set(written.map(({ item }) => item.objective));
    expect((objectives.ok ? objectives.value : []).filter(({ id }) => !asked.has(id))).toEqual([]);
  });
});

/** The same question with its key turned round: another option is called right. */
function turned({ options, ...item }: Item): Item {
  const [first, second] = [options.find(({ right }) => right), options.find(({ right }) => !right)];
  const swap = options.map(({ right: _, ...option }) =>
    option.id === second?.id ? { ...option, right: true as const } : option,
  );
  expect(first).toBeDefined();
  return { ...item, options: swap };
}

it('a key that was turned round is found, with the option', () => {
  const single = written.filter(({ item }) => item.kind === 'single');
  for (const { item, locate } of single.slice(0, 10)) {
    const proved = proveItem(turned(item), locate);
    const right = item.options.find((option) => option.right)?.id;
    expect(proved.ok && proved.value.map(({ option }) => option)).toContain(right);
  }
});

it('a browser gets texts and keys, and nothing that proves them', () => {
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
