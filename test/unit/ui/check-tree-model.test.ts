import { describe, expect, it } from 'vitest';
import {
  applyCheckedNodes,
  getCheckStates,
  listCheckedNodeIds,
} from '../../../src/ui/collection/check-tree-model.ts';

const leaf = (id: string) => ({ id, label: id });
const root = {
  ...leaf('root'),
  children: [{ ...leaf('branch'), children: [leaf('a'), leaf('b')] }, leaf('c')],
};

function toggle(checkedIds: readonly string[], id: string): readonly string[] {
  const before = listCheckedNodeIds([root], checkedIds);
  const after = before.includes(id) ? before.filter((one) => one !== id) : [...before, id];
  return applyCheckedNodes([root], checkedIds, after);
}

describe('the check box tree', () => {
  it('derives the state of a branch from its leaves', () => {
    expect([[], ['b'], ['a', 'b', 'c']].map((ids) => getCheckStates([root], ids).get(root.id))).toEqual([
      'cleared',
      'mixed',
      'checked',
    ]);
  });

  it('checks every leaf of a mixed branch, and clears every leaf of a checked one', () => {
    expect(toggle(['b'], 'root')).toEqual(['a', 'b', 'c']);
    expect(toggle(['a', 'b', 'c'], 'branch')).toEqual(['c']);
  });

  it('clears a single leaf under a checked branch', () => {
    expect(toggle(['a', 'b', 'c'], 'a')).toEqual(['b', 'c']);
  });
});
