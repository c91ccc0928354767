import { describe, expect, it } from 'vitest';
import type { Command, World } from '#domain';
import { hours, ms } from '#kernel';
import type { CompiledScriptStep } from '#levels';
import { createObjectiveTracker, createSession, runScript } from '#session';
import { hasUnresolvedPlaceholders, resolvePlaceholders } from '../../../src/session/script-placeholders.ts';
import { getBuiltInLevel, getFirstLevel } from '../../levels/support.ts';

const plug: Command = { type: 'connectCable', cableKind: 'power', from: '{hit}/psu1', to: 'PDU-A/out5' };

describe('scripts', () => {
  it('resolve the {hit} placeholder only after the fault occurs', () => {
    const session = createSession({ level: getFirstLevel(), seed: 2 });
    const { world } = session.frame();
    expect(hasUnresolvedPlaceholders(resolvePlaceholders(world, plug))).toBe(true);
    const [id, fault] = Object.entries(world.entities.fault)[0] ?? [];
    const triggered = { ...fault, strikesAt: ms(5), hit: 'NODE2' };
    const after = { ...world, entities: { ...world.entities, fault: { [String(id)]: triggered } } } as World;
    expect(resolvePlaceholders(after, plug)).toMatchObject({ from: 'NODE2/psu1' });
  });

  it('report rejected commands and continue', () => {
    const level = getFirstLevel();
    const session = createSession({ level, seed: 2 });
    const step = { name: '', waitMs: 0, patienceMs: 0, untilObjective: null };
    const invalid: Command = { type: 'connectCable', cableKind: 'lan', from: 'NODE1/psu1', to: 'LAN-SW1/2' };
    const run = runScript(
      session,
      [
        { ...step, command: invalid },
        { ...step, command: { type: 'pressPowerButton', device: 'ARRAY1' } },
      ],
      1_000,
    );
    expect(run.given).toBe(2);
    expect(run.refused.map(({ verdict }) => verdict.reason)).toEqual(['plug.doesNotFit', 'device.noPower']);
    expect(session.log()).toHaveLength(2);
  });

  it('fail the level if they contain no commands', () => {
    const session = createSession({ level: getFirstLevel(), seed: 2 });
    runScript(session, [], hours(9));
    expect(session.report()).toMatchObject({ outcome: 'lost', medal: 'none', lostUserMs: 0 });
    expect(session.submit({ type: 'pressPowerButton', device: 'NODE1' })).toMatchObject({
      ok: false,
      reason: 'run.ended',
    });
  });

  it('incur exactly par downtime when they follow the reference solution', () => {
    const level = getFirstLevel();
    const session = createSession({ level, seed: 4 });
    runScript(session, level.reference, hours(9));
    const { lostUserMs, floorUserMs } = session.report();
    expect(lostUserMs).toBeGreaterThan(0);
    expect(floorUserMs).toBe(lostUserMs);
  });
});

describe('a cutoff', () => {
  const step = { name: '', waitMs: 0, patienceMs: 0, untilObjective: null };
  const command: Command = { type: 'connectCable', cableKind: 'power', from: 'NODE1/psu1', to: 'PDU-A/out2' };
  const play = (first: Partial<CompiledScriptStep>) => {
    const session = createSession({ level: getFirstLevel(), seed: 2 });
    const script = [
      { ...step, command, ...first },
      { ...step, command },
    ];
    const { given } = runScript(session, script, hours(9), 60_000);
    return [given, session.log().length, session.frame().world.now];
  };

  it.each<Partial<CompiledScriptStep>>([
    { waitMs: 60_001 },
    { untilObjective: 'cluster' },
    { untilFault: 'later' },
    { patienceMs: 60_001, command: { type: 'pressPowerButton', device: 'ARRAY1' } },
  ])('holds back a step that is still waiting, and those after it: %j', (first) => {
    expect(play(first)).toEqual([0, 0, 60_000]);
  });

  it('runs the steps that are due at exactly that time', () => {
    expect(play({ waitMs: 60_000 })).toEqual([2, 2, 60_000]);
  });

  it.each(['16-pairs', '28-the-red-light'])('yields a prefix of the full run of %s', (id) => {
    const playUntil = (cutoffMs?: number) => {
      const session = createSession({ level: getBuiltInLevel(id), seed: 3 });
      runScript(session, session.level.reference, hours(99), cutoffMs);
      return { log: session.log(), now: session.frame().world.now };
    };
    const full = playUntil();
    const times = new Set(full.log.map(({ at }) => at).filter((at) => at > 0));
    expect(times.size).toBeGreaterThan(1);
    for (const now of [...times].map((at) => at - 1))
      expect(playUntil(now)).toEqual({ now, log: full.log.filter(({ at }) => at <= now) });
  });
});

describe('the director', () => {
  it('opens objectives in order and reveals hints one at a time', () => {
    const session = createSession({ level: getFirstLevel(), seed: 2 });
    const director = createObjectiveTracker(session);
    expect(director.current()).toMatchObject({ id: 'cluster', state: 'open', hints: 3, hintsShown: 0 });
    expect(director.objectives()[1]).toMatchObject({ id: 'msdtc', state: 'later' });
    expect([1, 2, 3, 4].map(() => director.revealHint('cluster'))).toEqual([true, true, true, false]);
    expect(director.current()?.hintsShown).toBe(3);
    expect(createObjectiveTracker(session, director.shown()).current()?.hintsShown).toBe(3);
  });
});
