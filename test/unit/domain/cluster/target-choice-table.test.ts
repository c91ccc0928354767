import { describe, expect, it } from 'vitest';
import {
  selectFailoverCandidates,
  type TargetSelectionResult,
} from '../../../../src/domain/cluster/groups/target-choice.ts';
import {
  expectedFailoverTargets,
  type FailoverTargetInput,
} from '../../../support/expected-failover-targets.ts';

const SITUATIONS = ['nodeFailure', 'resourceFailure', 'bestPossible'] as const;

/** Returns all subsets, preserving element order. */
function subsets<T>([first, ...rest]: readonly T[]): readonly (readonly T[])[] {
  if (first === undefined) return [[]];
  const without = subsets(rest);
  return [...without, ...without.map((some) => [first, ...some])];
}

/** Returns every permutation of every subset, which covers all possible preferred owner lists. */
function orderedSubsets<T>(all: readonly T[]): readonly (readonly T[])[] {
  const longer = all.flatMap((first) =>
    orderedSubsets(all.filter((one) => one !== first)).map((rest) => [first, ...rest]),
  );
  return [[], ...longer];
}

/**
 * Yields every input for a cluster of `count` nodes. With up to four nodes, anti-affinity can apply to any
 * node. With five, it applies only to available nodes, because the smaller cases show that the others have no
 * effect.
 */
function* generateInputs(count: number): Generator<FailoverTargetInput> {
  const cluster = ['A', 'B', 'C', 'D', 'E'].slice(0, count);
  for (const current of cluster)
    for (const available of subsets(cluster.filter((node) => node !== current)))
      for (const repelling of subsets(count < 5 ? cluster : available))
        for (const preferred of orderedSubsets(cluster))
          for (const situation of SITUATIONS)
            yield { cluster, preferred, current, available, repelling, situation };
}

type NodeName = `node:${string}`;
const toNodeIds = (nodes: readonly string[]): readonly NodeName[] =>
  nodes.map((node): NodeName => `node:${node}`);

function selectTarget(input: FailoverTargetInput): TargetSelectionResult {
  const { cluster, preferred, available, repelling } = input;
  return selectFailoverCandidates({
    situation: input.situation,
    current: `node:${input.current}`,
    nodes: toNodeIds(cluster),
    preferred: toNodeIds(preferred),
    available: toNodeIds(available),
    repelling: toNodeIds(repelling),
  });
}

/**
 * Formats the candidate nodes as a string: `BD` for a random choice between B and D, or an empty string if
 * the group does not move.
 */
function formatTargets(answer: TargetSelectionResult): string {
  if (answer.kind === 'none') return '';
  const nodes = answer.kind === 'node' ? [answer.node] : answer.nodes;
  return nodes
    .map((node) => node.slice('node:'.length))
    .sort()
    .join('');
}

describe('failover target selection', () => {
  it.each([
    [2, 240],
    [3, 4_608],
    [4, 99_840],
    [5, 396_090],
  ])(
    'with %i nodes, matches an independent implementation of P-13, P-14, P-15, P-16, P-17, P-18, P-20, P-21 and P-22',
    (count, size) => {
      const mismatches: unknown[] = [];
      let total = 0;
      for (const input of generateInputs(count)) {
        total++;
        const was = formatTargets(selectTarget(input));
        const wanted = [...expectedFailoverTargets(input)].sort().join('');
        if (was !== wanted && mismatches.length < 5) mismatches.push({ ...input, was, wanted });
      }
      expect(mismatches).toEqual([]);
      expect(total).toBe(size);
    },
  );
});
