import { describe, expect, test } from 'vitest';
import {
  selectFailoverCandidates,
  type TargetSelectionInput,
} from '../../../../src/domain/cluster/groups/target-choice.ts';

const nodes = ['A', 'B', 'C', 'D', 'E', 'F'].map((name) => `node:${name}` as const);
const ids = (names: string): `node:${string}`[] => [...names].map((name) => `node:${name}` as const);

function selectTargets(overrides: Partial<TargetSelectionInput>): string {
  const current = overrides.current ?? 'node:A';
  const input: TargetSelectionInput = {
    situation: 'resourceFailure',
    current,
    preferred: [],
    nodes,
    available: nodes.filter((node) => node !== current),
    repelling: [],
    ...overrides,
  };
  const answer = selectFailoverCandidates(input);
  if (answer.kind === 'none') return 'none';
  return (answer.kind === 'node' ? [answer.node] : answer.nodes).map((node) => node.slice(5)).join('');
}

describe('failover target selection', () => {
  // The documented example: preferred owners A, C and E produce the node list A, C, E, B, D, F.
  test.each([
    ['node:C', 'E'],
    ['node:E', 'B'],
    ['node:F', 'A'],
  ] as const)(
    'with preferred owners A, C and E, fails over from %s to %s (P-13, P-14)',
    (current, expected) => {
      for (const situation of ['nodeFailure', 'resourceFailure'] as const) {
        expect(
          selectTargets({
            situation,
            current,
            preferred: ids('ACE'),
            available: nodes.filter((node) => node !== current),
          }),
        ).toBe(expected);
      }
    },
  );

  test('picks the next node ID, wrapping around, after a resource failure with no preferred owners (P-15)', () => {
    expect(selectTargets({ current: 'node:F' })).toBe('A');
    expect(selectTargets({ current: 'node:B', available: ids('AEF') })).toBe('E');
  });

  test('picks a random node after a node failure with no preferred owners (P-16)', () => {
    expect(selectTargets({ situation: 'nodeFailure' })).toBe('BCDEF');
  });

  test('Best Possible picks the first available preferred owner, or a random node if there is none (P-17, P-18)', () => {
    expect(
      selectTargets({
        situation: 'bestPossible',
        current: 'node:E',
        preferred: ids('ACE'),
        available: ids('BCD'),
      }),
    ).toBe('C');
    expect(
      selectTargets({
        situation: 'bestPossible',
        current: 'node:E',
        preferred: ids('AC'),
        available: ids('BD'),
      }),
    ).toBe('BD');
  });

  test('skips nodes with an anti-affinity conflict unless every node has one (P-21)', () => {
    expect(selectTargets({ available: ids('BCD'), repelling: ids('B') })).toBe('C');
    expect(selectTargets({ available: ids('BCD'), repelling: ids('BCD') })).toBe('B');
  });

  test('returns no target if no node is available (P-22)', () => {
    expect(selectTargets({ available: [] })).toBe('none');
  });
});
