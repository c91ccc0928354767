import { describe, expect, it } from 'vitest';
import { createSession, dealLevel, openSave, runScript, twistsMet } from '#session';
import { compileWith, fileText, levelCalled, levelOne } from '../../levels/support.ts';

const level = levelCalled('26-another-colleague');
const seeds = Array.from({ length: 40 }, (_, index) => index + 1);
const drawnBy = (seed: number) => dealLevel(level, seed).drawn ?? [];

describe('level with variants', () => {
  it('differs between most seeds and is identical for the same seed', () => {
    const cases = seeds.map((seed) => drawnBy(seed).join(' '));
    expect(new Set(cases).size).toBeGreaterThan(30);
    const { twists = [] } = level;
    for (const seed of seeds)
      expect(twists.map(({ from }) => from.filter(({ id }) => drawnBy(seed).includes(id)).length)).toEqual(
        twists.map(({ draw }) => draw),
      );
    expect(createSession({ level, seed: 7 }).level).toBe(createSession({ level, seed: 7 }).level);
  });

  it('includes setup steps, faults and solution steps only for the selected variants', () => {
    const dealt = dealLevel(level, 7);
    const drawn = (level.twists ?? []).flatMap(({ from }) =>
      from.filter(({ id }) => drawnBy(7).includes(id)),
    );
    const done = drawn.flatMap(({ past }) => past);
    expect(dealt.past?.steps.slice(-done.length)).toEqual(done);
    expect(dealt.setup.faults).toEqual(drawn.flatMap(({ faults }) => faults));
    const others = dealt.reference.filter((step) => step.for !== undefined && !drawnBy(7).includes(step.for));
    expect(others).toEqual([]);
    expect(dealt.hash).not.toBe(dealLevel(level, 8).hash);
  });

  it('lists the selected misconfigurations in the last hint without revealing the upcoming fault', () => {
    const { texts, drawn = [] } = dealLevel(level, 7);
    const hint = texts.en?.objectives['redundancy']?.hints.at(-1);
    expect(hint).toEqual(drawn.slice(0, -1).map((id) => texts.en?.twists?.[id]));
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
    expect(twistsMet(session.level, session.frame().world)).toEqual(drawnBy(7).slice(0, -1));
    runScript(session, [], level.setup.deadlineMs);
    expect(twistsMet(session.level, session.frame().world)).toEqual(drawnBy(7));
  });

  it('returns a level unchanged if it has no variants', () => {
    expect(dealLevel(levelOne(), 7)).toBe(levelOne());
  });
});

describe('variant definitions', () => {
  const fault = (id: string, port = 'NODE1/nic1') =>
    `{ id: ${id}, kind: nic, target: { kind: port, port: ${port} }, delay: [1m, 2m] }`;
  const errorsOf = (twists: string) =>
    compileWith('level', `${fileText('level')}\ntwists:\n${twists}\n`)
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
  ])('are rejected if %s', (_, twists, wanted) => {
    expect(errorsOf(twists)).toEqual([wanted]);
  });

  it('can share a fault ID if they are mutually exclusive', () => {
    const [a, b] = [fault('x'), fault('x', 'node2/NIC1')];
    expect(errorsOf(`- { draw: 1, from: [{ id: a, faults: [${a}] }, { id: b, faults: [${b}] }] }`)).toEqual(
      [],
    );
  });

  it('require a description in each language', () => {
    const text = `${fileText('level')}\ntwists:\n- { draw: 1, from: [{ id: a }, { id: b }] }\n`;
    expect(compileWith('level', text).errors.map(({ code }) => code)).toEqual(Array(4).fill('text.twist'));
  });

  it.each(['for', 'untilFault'])(
    'must include the variant or fault that a solution step names in "%s"',
    (key) => {
      const text = fileText('solution').replace('{ do:', `{ ${key}: nowhere, do:`);
      expect(compileWith('solution', text).errors.map(({ code }) => code)).toEqual(['name.unknown']);
    },
  );
});
