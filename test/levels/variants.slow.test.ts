import { describe, expect, it } from 'vitest';
import { faultSpecs } from '#domain';
import {
  compareSolutionToAlternatives,
  getInitialWorld,
  getLevelActivity,
  instantiateLevel,
  listFailures,
} from '#session';
import { listBuiltInLevelIds } from '../../src/courseware/load-level.ts';
import { stripSolutionAndHints } from '../../src/server/exam/exam-content.ts';
import { compileWithFile, getBuiltInLevel, readLevelFile } from './support.ts';

const levels = listBuiltInLevelIds().map(getBuiltInLevel);

describe('built-in levels', () => {
  it('cover every fault kind', () => {
    const kinds = levels.flatMap(({ setup, past, twists = [] }) =>
      [{ faults: setup.faults, past: past?.steps ?? [] }, ...twists.flatMap(({ from }) => from)].flatMap(
        (variant) => [
          ...variant.faults.map(({ faultKind }) => faultKind),
          ...variant.past.flatMap(({ command }) => (command.type === 'injectFault' ? command.fault : [])),
        ],
      ),
    );
    const tested = levels
      .filter((level) => getLevelActivity(level).kind === 'challenge')
      .flatMap((level) => listFailures(getInitialWorld(level, 1)));
    expect([...new Set([...kinds, ...tested.map(({ fault }) => fault)])].sort()).toEqual(
      Object.keys(faultSpecs).sort(),
    );
  });

  it.each(levels.filter(({ twists }) => twists !== undefined))(
    'offer at least 20 variant combinations in $id, or one for each version of its script',
    (level) => {
      const wanted = level.scripts?.length ?? 20;
      const combinations = new Set<string | undefined>();
      for (let seed = 1; seed <= 200 && combinations.size < wanted; seed++)
        combinations.add(instantiateLevel(level, seed).drawn?.join());
      expect(combinations.size).toBe(wanted);
    },
  );

  const tempting = levels.filter((level) => level.tempting !== undefined);

  it('include at least 10 with a tempting mistake, which is hidden from exam candidates', () => {
    expect(tempting.length).toBeGreaterThanOrEqual(10);
    expect(JSON.stringify(tempting.map(stripSolutionAndHints))).not.toContain('"tempting"');
  });

  it.each(tempting)(
    'incur more downtime with the tempting mistake than with the solution in $id',
    (level) => {
      const answers = compareSolutionToAlternatives({ level: instantiateLevel(level, 1), seed: 1 });
      expect(answers?.right.isWon).toBe(true);
      expect(answers?.tempting[0]?.lostUserMs).toBeGreaterThan(answers?.right.lostUserMs ?? Number.NaN);
    },
  );
});

describe('an invalid level definition', () => {
  const fault = (rest: string) => `faults:\n  - { id: more, delay: [1m, 2m], ${rest} }`;
  const colleague = (rest: string) => `colleagues: [{ ${rest} }]\nfaults:`;
  const pause = 'do: { type: pauseNode, node: NODE1 }';

  it.each([
    ['fault.flapping', fault('kind: hang, target: { kind: ownerOfEvs }, flapping: { bad: 5s, good: 5s }')],
    ['value.range', fault('kind: dns, target: { kind: cluster }, flapping: { bad: 0s, good: 5s }')],
    ['value.command', colleague('id: tom, delay: [1m, 2m], do: { type: pauseNode }')],
    ['fault.window', colleague(`id: tom, delay: [2m, 1m], ${pause}`)],
    ['name.duplicate', colleague(`id: power-loss, delay: [1m, 2m], ${pause}`)],
  ])('is rejected with %s', (code, text) => {
    const { errors } = compileWithFile('level', readLevelFile('level').replace(/^faults:/m, text));
    expect(errors.map((error) => error.code)).toEqual([code]);
  });

  it('is rejected if a tempting mistake has no description, with one error per language', () => {
    const { errors } = compileWithFile(
      'blunders',
      readLevelFile('blunders').replace(/^ {4}expect:/m, '    tempting: true\n$&'),
    );
    expect(errors.map((error) => error.code)).toEqual(['text.tempting', 'text.tempting']);
  });
});
