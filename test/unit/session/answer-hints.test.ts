import { expect, it } from 'vitest';
import { type CompiledLevel, getCauseText } from '#levels';
import {
  findAnswerHints,
  hasSeenAnswerHint,
  instantiateLevel,
  isAnswerKnown,
  listAnswerKeys,
} from '#session';
import { getBuiltInLevel } from '../../levels/support.ts';
import { caseIds, findSeedWithCause } from '../../support/cases.ts';

it.each(caseIds)('in every variant of %s, only the answer hints name a root cause', (id) => {
  const template = getBuiltInLevel(id);
  const roots = template.setup.causes?.filter(({ role }) => role === 'root') ?? [];
  const levels = roots.map((root) => instantiateLevel(template, findSeedWithCause(template, root.id)));
  // A warning that appeared in only some variants would give the variant away.
  expect(new Set(levels.map((level) => JSON.stringify(findAnswerHints(level)))).size).toBe(1);
  for (const [index, level] of levels.entries())
    for (const text of Object.values(level.texts)) {
      const answerHints = findAnswerHints(level);
      const free = Object.entries(text.objectives).flatMap(([objective, { hints }]) =>
        hints.slice(0, (answerHints[objective] ?? Number.POSITIVE_INFINITY) - 1).flat(),
      );
      expect(free).not.toContain(getCauseText(text, roots[index]?.id ?? '').summary);
    }
});

it.each(caseIds)('in %s, an opened answer applies to exactly the seeds that it helps to diagnose', (id) => {
  const template = getBuiltInLevel(id);
  const listRoots = ({ setup }: CompiledLevel) => setup.causes?.filter(({ role }) => role === 'root') ?? [];
  const seeds = [1, 2, 3, ...listRoots(template).map((root) => findSeedWithCause(template, root.id))];
  const levels = [...new Set(seeds)].map((seed) => instantiateLevel(template, seed));
  for (const opened of levels)
    for (const next of levels) {
      const isSameAnswer = listRoots(opened).some((known) =>
        listRoots(next).some(
          (root) =>
            root.id === known.id ||
            (root.kind === known.kind && root.components.some((name) => known.components.includes(name))),
        ),
      );
      expect(isAnswerKnown(next, listAnswerKeys(opened)), `${opened.drawn} → ${next.drawn}`).toBe(
        isSameAnswer,
      );
    }
});

it('counts only the hint that gives the answer', () => {
  const level = instantiateLevel(getBuiltInLevel('28-the-red-light'), 1);
  const shown = [{ redundancy: 2, survive: 3 }, { redundancy: 3 }];
  expect(shown.map((counts) => hasSeenAnswerHint(level, counts))).toEqual([false, true]);
});

it('treats every last hint as the answer in a case whose hints do not quote its causes', () => {
  const level = instantiateLevel(getBuiltInLevel('28-the-red-light'), 1);
  const texts = Object.entries(level.texts).map(([language, text]) => [
    language,
    { ...text, causes: {}, twists: {} },
  ]);
  const custom: CompiledLevel = { ...level, texts: Object.fromEntries(texts) };
  expect(findAnswerHints(custom)).toEqual({ redundancy: 3, survive: 3 });
});

it('finds no answer hint outside a case', () => {
  expect(findAnswerHints(getBuiltInLevel('01-first-cluster'))).toEqual({});
});
