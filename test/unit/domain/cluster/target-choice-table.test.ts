import { describe, expect, it } from 'vitest';
import { chooseTarget, type TargetAnswer } from '../../../../src/domain/cluster/groups/target-choice.ts';
import { type TargetQuestion, targetsByTheBook } from '../../../support/target-by-the-book.ts';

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
function* questions(count: number): Generator<TargetQuestion> {
  const cluster = ['A', 'B', 'C', 'D', 'E'].slice(0, count);
  for (const current of cluster)
    for (const available of subsets(cluster.filter((node) => node !== current)))
      for (const repelling of subsets(count < 5 ? cluster : available))
        for (const preferred of orderedSubsets(cluster))
          for (const situation of SITUATIONS)
            yield { cluster, preferred, current, available, repelling, situation };
}

type NodeName = `node:${string}`;
const named = (nodes: readonly string[]): readonly NodeName[] =>
  nodes.map((node): NodeName => `node:${node}`);

function asked(question: TargetQuestion): TargetAnswer {
  const { cluster, preferred, available, repelling } = question;
  return chooseTarget({
    situation: question.situation,
    current: `node:${question.current}`,
    nodes: named(cluster),
    preferred: named(preferred),
    available: named(available),
    repelling: named(repelling),
  });
}

/**
 * Formats the candidate nodes as a string: `BD` for a random choice between B and D, or an empty string if
 * the group does not move.
 */
function chosen(answer: TargetAnswer): string {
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
      const wrong: unknown[] = [];
      let total = 0;
      for (const question of questions(count)) {
        total++;
        const was = chosen(asked(question));
        const wanted = [...targetsByTheBook(question)].sort().join('');
        if (was !== wanted && wrong.length < 5) wrong.push({ ...question, was, wanted });
      }
      expect(wrong).toEqual([]);
      expect(total).toBe(size);
    },
  );
});
