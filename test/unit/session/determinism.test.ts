import { describe, expect, it } from 'vitest';
import type { World } from '#domain';
import { hashOf, ms } from '#kernel';
import { createSession, openSave, runScript } from '#session';
import { getFirstLevel } from '../../levels/support.ts';
import { recordSolution } from '../../support/determinism/record.ts';
import { replayStrategyNames, replayWithStrategy } from '../../support/determinism/replay-strategies.ts';
import { createSeededRandomInt } from '../../support/seeded-random.ts';

const SEED = 11;
const level = getFirstLevel();
const run = recordSolution(level, SEED);

/** `test/e2e/determinism.test.ts` runs the same checks in Chromium. */
describe('replaying a log reproduces its hash', () => {
  it.each(replayStrategyNames)('%s', (mode) => {
    expect(replayWithStrategy(level, run, mode)).toBe(run.hash);
  });
});

describe('a session', () => {
  it('reopens its save and reconstructs the world at any earlier time', () => {
    const session = createSession({ level, seed: SEED });
    const seen = new Map<number, string>();
    session.subscribe(({ world }) => seen.set(world.now, hashOf(world)));
    runScript(session, level.reference, level.setup.deadlineMs);
    const opened = openSave(JSON.stringify(session.save()), () => level);
    expect(opened.ok && opened.value.hash()).toBe(run.hash);
    const pick = createSeededRandomInt(9);
    const times = [...seen.keys()];
    for (let count = 0; count < 12; count++) {
      const at = times[pick(times.length)] ?? 0;
      expect(hashOf(session.worldAt(ms(at))), `at ${at}`).toBe(seen.get(at));
    }
  });

  it('never mutates a world that it has returned', () => {
    const session = createSession({ level, seed: SEED });
    const snapshots: { readonly world: World; readonly hash: string }[] = [];
    for (const { seq, at, command, actor } of run.log) {
      session.advanceTo(at);
      session.submit(command, actor);
      if (seq % 3 !== 0) continue;
      const { world } = session.frame();
      snapshots.push({ world, hash: hashOf(world) });
    }
    session.advanceTo(ms(run.endMs));
    expect(session.hash()).toBe(run.hash);
    expect(snapshots.length).toBeGreaterThan(5);
    expect(snapshots.map(({ world }) => hashOf(world))).toEqual(snapshots.map(({ hash }) => hash));
  });

  it('can be forked into an independent run', () => {
    const session = createSession({ level, seed: SEED });
    runScript(session, level.reference.slice(0, 15), ms(60_000));
    const before = session.hash();
    const fork = session.fork(ms(30_000));
    fork.submit({ type: 'holdPowerButton', device: 'NODE1' });
    fork.advanceTo(ms(60_000));
    expect(session.hash()).toBe(before);
    expect(fork.hash()).not.toBe(before);
    const opened = openSave(fork.save(), () => level);
    expect(opened.ok && opened.value.hash()).toBe(fork.hash());
  });
});
