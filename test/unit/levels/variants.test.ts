import { describe, expect, it } from 'vitest';
import { createSession, instantiateLevel, listEncounteredVariants, openSave, runScript } from '#session';
import { compileWithFile, getBuiltInLevel, getFirstLevel, readLevelFile } from '../../levels/support.ts';

const level = getBuiltInLevel('26-another-colleague');
const seeds = Array.from({ length: 40 }, (_, index) => index + 1);
const variantsForSeed = (seed: number) => instantiateLevel(level, seed).drawn ?? [];

describe('level with variants', () => {
  it('differs between most seeds and is identical for the same seed', () => {
    const cases = seeds.map((seed) => variantsForSeed(seed).join(' '));
    expect(new Set(cases).size).toBeGreaterThan(30);
    const { twists: variants = [] } = level;
    for (const seed of seeds)
      expect(
        variants.map(({ from }) => from.filter(({ id }) => variantsForSeed(seed).includes(id)).length),
      ).toEqual(variants.map(({ draw }) => draw));
    expect(createSession({ level, seed: 7 }).level).toBe(createSession({ level, seed: 7 }).level);
  });

  it('includes setup steps, faults and solution steps only for the selected variants', () => {
    const instance = instantiateLevel(level, 7);
    const drawn = (level.twists ?? []).flatMap(({ from }) =>
      from.filter(({ id }) => variantsForSeed(7).includes(id)),
    );
    const setupSteps = drawn.flatMap(({ past }) => past);
    expect(instance.past?.steps.slice(-setupSteps.length)).toEqual(setupSteps);
    expect(instance.setup.faults).toEqual(drawn.flatMap(({ faults }) => faults));
    const others = instance.reference.filter(
      (step) => step.for !== undefined && !variantsForSeed(7).includes(step.for),
    );
    expect(others).toEqual([]);
    expect(instance.hash).not.toBe(instantiateLevel(level, 8).hash);
  });

  it('lists the selected misconfigurations in the last hint without revealing the upcoming fault', () => {
    const { texts, drawn = [] } = instantiateLevel(level, 7);
    const hint = texts.en?.objectives['redundancy']?.hints.at(-1);
    const stepsFor = (id: string) => [texts.en?.twists?.[id], ...(texts.en?.causes?.[id]?.fix ?? [])];
    expect(hint).toEqual(drawn.slice(0, -1).flatMap(stepsFor));
  });

  it('replaces {twists} with the descriptions of the selected misconfigurations', () => {
    const text = level.texts.en ?? expect.unreachable();
    const objectives = { redundancy: { title: 'Fix', hints: [['{twists}']] } };
    const { texts, drawn = [] } = instantiateLevel({ ...level, texts: { en: { ...text, objectives } } }, 7);
    expect(texts.en?.objectives['redundancy']?.hints).toEqual([
      drawn.slice(0, -1).map((id) => text.twists?.[id]),
    ]);
  });

  it('restores the same variants from a save', () => {
    const session = createSession({ level, seed: 7 });
    runScript(session, session.level.reference.slice(0, 2), 600_000);
    const opened = openSave(JSON.stringify(session.save()), (id) => (id === level.id ? level : null));
    expect(opened.ok && opened.value.level).toBe(session.level);
    expect(opened.ok && opened.value.hash()).toBe(session.hash());
  });

  it('reveals a fault variant only after the fault occurs', () => {
    const session = createSession({ level, seed: 7 });
    expect(listEncounteredVariants(session.level, session.frame().world)).toEqual(
      variantsForSeed(7).slice(0, -1),
    );
    runScript(session, [], level.setup.deadlineMs);
    expect(listEncounteredVariants(session.level, session.frame().world)).toEqual(variantsForSeed(7));
  });

  it('returns a level unchanged if it has no variants', () => {
    expect(instantiateLevel(getFirstLevel(), 7)).toBe(getFirstLevel());
  });
});

describe('variant definitions', () => {
  const fault = (id: string, port = 'NODE1/nic1') =>
    `{ id: ${id}, kind: nic, target: { kind: port, port: ${port} }, delay: [1m, 2m] }`;
  const errorsOf = (variants: string) =>
    compileWithFile('level', `${readLevelFile('level')}\ntwists:\n${variants}\n`)
      .errors.filter(({ code }) => code !== 'text.twist')
      .map(({ path, code }) => `${path} ${code}`);

  it.each([
    [
      'the draw count exceeds the number of variants',
      '- { draw: 3, from: [{ id: a }, { id: b }] }',
      'twists[0].draw value.range',
    ],
    ['two share an ID', '- { draw: 1, from: [{ id: a }, { id: a }] }', 'twists[0].from[1].id name.duplicate'],
    [
      'a run could contain two faults with the same ID',
      `- { draw: 2, from: [{ id: a, faults: [${fault('x')}] }, { id: b, faults: [${fault('x')}] }] }`,
      'twists[0].from[1].faults[0].id name.duplicate',
    ],
    [
      'a fault target does not exist',
      `- { draw: 1, from: [{ id: a, faults: [${fault('x', 'NODE1/nic9')}] }, { id: b }] }`,
      'twists[0].from[0].faults[0].target.port port.unknownMeant',
    ],
    [
      'they add setup steps to a level that has none',
      '- { draw: 1, from: [{ id: a, past: [{ do: { type: holdPowerButton, device: NODE1 } }] }, { id: b }] }',
      ' key.missing',
    ],
  ])('are rejected if %s', (_, variants, expected) => {
    expect(errorsOf(variants)).toEqual([expected]);
  });

  it('can share a fault ID if they are mutually exclusive', () => {
    const [a, b] = [fault('x'), fault('x', 'node2/NIC1')];
    expect(errorsOf(`- { draw: 1, from: [{ id: a, faults: [${a}] }, { id: b, faults: [${b}] }] }`)).toEqual(
      [],
    );
  });

  it('require a description in each language', () => {
    const text = `${readLevelFile('level')}\ntwists:\n- { draw: 1, from: [{ id: a }, { id: b }] }\n`;
    expect(compileWithFile('level', text).errors.map(({ code }) => code)).toEqual(
      Array(4).fill('text.twist'),
    );
  });

  it.each(['for', 'untilFault'])(
    'must include the variant or fault that a solution step names in "%s"',
    (key) => {
      const text = readLevelFile('solution').replace('{ do:', `{ ${key}: nowhere, do:`);
      expect(compileWithFile('solution', text).errors.map(({ code }) => code)).toEqual(['name.unknown']);
    },
  );
});
