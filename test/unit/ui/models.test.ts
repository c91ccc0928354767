import { describe, expect, it } from 'vitest';
import { sortRows } from '../../../src/ui/collection/list-model.ts';
import { worstStatus } from '../../../src/ui/collection/task-list.tsx';
import { findTreeNode, listBranchIds } from '../../../src/ui/collection/tree-model.ts';
import { findAdjacentPage, type WizardPage } from '../../../src/ui/dialog/wizard-model.ts';
import { addChosen, moveItemsUpOrDown, removeChosen } from '../../../src/ui/fields/dual-list.ts';
import { findItemByAccessKey, splitAtAccessKey } from '../../../src/ui/menu/menu-model.ts';

describe('dual list box', () => {
  const all = ['a', 'b', 'c', 'd'];

  it('adds items in source order without duplicates', () => {
    expect(addChosen(['c'], all, ['d', 'a', 'c'])).toEqual(['c', 'a', 'd']);
    const same = ['a'];
    expect(addChosen(same, all, ['a'])).toBe(same);
  });

  it('removes items', () => {
    expect(removeChosen(['a', 'b'], ['b', 'x'])).toEqual(['a']);
  });

  it('moves one or more items and stops at either end', () => {
    expect(moveItemsUpOrDown(['a', 'b', 'c'], ['c'], -1)).toEqual(['a', 'c', 'b']);
    expect(moveItemsUpOrDown(['a', 'b', 'c'], ['b', 'c'], -1)).toEqual(['b', 'c', 'a']);
    expect(moveItemsUpOrDown(['a', 'b', 'c'], ['a', 'b'], -1)).toEqual(['a', 'b', 'c']);
    expect(moveItemsUpOrDown(['a', 'b', 'c'], ['a'], 1)).toEqual(['b', 'a', 'c']);
    expect(moveItemsUpOrDown(['a', 'b', 'c'], ['b', 'c'], 1)).toEqual(['a', 'b', 'c']);
  });
});

describe('wizard pages', () => {
  const page = (id: string, isSkipped = false): WizardPage => ({ id, title: id, content: null, isSkipped });
  const pages = [page('a'), page('b', true), page('c')];

  it('bypasses skipped pages in both directions and stops at either end', () => {
    expect(findAdjacentPage(pages, 'a', 1)?.id).toBe('c');
    expect(findAdjacentPage(pages, 'c', -1)?.id).toBe('a');
    expect(findAdjacentPage(pages, 'c', 1)).toBeNull();
    expect(findAdjacentPage(pages, 'a', -1)).toBeNull();
    expect(findAdjacentPage(pages, 'gone', 1)).toBeNull();
  });
});

describe('menus', () => {
  it('finds items by access key, ignoring separators and disabled items', () => {
    const entries = [
      { id: 'line', kind: 'separator' as const },
      { id: 'x', label: 'Off', accessKey: 'o', isDisabled: true },
      { id: 'y', label: 'Open', accessKey: 'O' },
    ];
    expect(findItemByAccessKey(entries, 'o')?.id).toBe('y');
    expect(findItemByAccessKey(entries, 'z')).toBeUndefined();
  });

  it('splits a label at its access key', () => {
    expect(splitAtAccessKey('Properties', 'r')).toEqual(['P', 'r', 'operties']);
    expect(splitAtAccessKey('File', undefined)).toEqual(['File', '', '']);
    expect(splitAtAccessKey('File', 'q')).toEqual(['File', '', '']);
  });
});

describe('lists and trees', () => {
  const columns = [
    { id: 'name', label: 'Name', text: (row: { name: string; size: number }) => row.name },
    { id: 'size', label: 'Size', text: () => '', sortBy: (row: { name: string; size: number }) => row.size },
  ];
  const rows = [
    { name: 'NODE10', size: 9 },
    { name: 'node2', size: 100 },
  ];

  it('sorts strings in natural order and numbers by value', () => {
    const names = (sort: Parameters<typeof sortRows>[2]) =>
      sortRows(rows, columns, sort, 'en').map((row) => row.name);
    expect(names({ column: 'name', direction: 'ascending' })).toEqual(['node2', 'NODE10']);
    expect(names({ column: 'size', direction: 'descending' })).toEqual(['node2', 'NODE10']);
    expect(names(null)).toEqual(['NODE10', 'node2']);
  });

  it('traverses trees', () => {
    const forest = [
      { id: 'a', label: 'A', children: [{ id: 'b', label: 'B', children: [{ id: 'c', label: 'C' }] }] },
    ];
    expect(listBranchIds(forest)).toEqual(['a', 'b']);
    expect(findTreeNode(forest, 'c')?.label).toBe('C');
    expect(findTreeNode(forest, 'z')).toBeUndefined();
  });

  it('shows the worst state of several tasks', () => {
    expect(worstStatus([{ status: 'ok' }, { status: 'warning' }, { status: 'running' }])).toBe('warning');
    expect(worstStatus([])).toBe('ok');
  });
});
