import { describe, expect, test } from 'vitest';
import { type Command, type Need, type Progress, progressOf } from '#domain';
import { minutes, ms } from '#kernel';
import { createDirector, createSession, runScript, type Session } from '#session';
import { levelCalled } from '../../../levels/support.ts';

/** Returns a session that has played the first `steps` steps of the reference solution. */
function played(levelId: string, steps = 0): Session {
  const level = levelCalled(levelId);
  const session = createSession({ level, seed: 1 });
  if (steps > 0) runScript(session, level.reference.slice(0, steps), ms(minutes(40)));
  return session;
}

const progress = (session: Session, need: Need): Progress => progressOf(session.frame().world, need);
const counted = (session: Session, need: Need): string => {
  const { done, wanted } = progress(session, need);
  return `${done} of ${wanted}`;
};
const there = (session: Session, need: Need): readonly string[] =>
  progress(session, need).parts.flatMap(({ name, isThere }) => (isThere ? [name] : []));

function give(session: Session, ...commands: readonly Command[]): void {
  for (const command of commands) expect(session.submit(command, 'script')).toMatchObject({ ok: true });
  session.advanceTo(ms(session.frame().world.now + minutes(1)));
}

const powerCable = (from: `${string}/${string}`, to: `${string}/${string}`): Command => ({
  type: 'connectCable',
  cableKind: 'power',
  from,
  to,
});

describe('cluster setup progress', () => {
  test('two power cables on the same strip count as one feed', () => {
    const session = played('01-first-cluster');
    const need: Need = { kind: 'cabled', cables: 'power', each: 2, devices: 3 };
    give(session, powerCable('NODE1/psu1', 'PDU-A/out2'), powerCable('NODE1/psu2', 'PDU-A/out3'));
    expect(counted(session, need)).toBe('0 of 3');
    give(session, powerCable('NODE2/psu1', 'PDU-A/out4'), powerCable('NODE2/psu2', 'UPS-A/out2'));
    expect([counted(session, need), there(session, need)]).toEqual(['1 of 3', ['NODE2']]);
  });

  test('a disk is ready once it has a volume', () => {
    const need: Need = { kind: 'volumesReady', disks: 2 };
    const { reference } = levelCalled('01-first-cluster');
    const formats = reference.findIndex(({ command }) => command.type === 'formatVolume');
    expect(counted(played('01-first-cluster', formats), need)).toBe('0 of 2');
    const session = played('01-first-cluster', formats + 1);
    expect([counted(session, need), there(session, need)]).toEqual(['1 of 2', ['1']]);
  });
});

describe('objective progress', () => {
  test('lists the nodes that are up and drops a node that stops', () => {
    const session = played('02-two-of-everything');
    const need: Need = { kind: 'clusterFormed', nodes: 2 };
    expect(there(session, need)).toEqual(['NODE1', 'NODE2']);
    give(session, { type: 'stopClusterService', node: 'NODE2' });
    expect([counted(session, need), there(session, need)]).toEqual(['1 of 2', ['NODE1']]);
  });

  test('is incomplete while a group is online on the wrong node', () => {
    const session = played('15-in-a-ring');
    const need = (on: string): Need => ({ kind: 'groupOnline', group: 'STOCK', on: [on] });
    const { done, wanted } = progress(session, need('NODE2'));
    expect(done).toBe(wanted);
    expect(progress(session, need('NODE3')).done).toBe(wanted - 1);
  });

  test('shows a fault as pending until it occurs', () => {
    const session = played('03-one-road-too-few');
    const need: Need = { kind: 'faultSurvived', fault: 'heartbeat-cable' };
    expect(progress(session, need)).toMatchObject({ isAwaited: true, done: 0 });
    session.advanceTo(ms(minutes(85)));
    expect(progress(session, need).isAwaited).toBe(false);
  });
});

describe('repair progress', () => {
  const mended = (session: Session): string => {
    const { done, wanted } = createDirector(session).current()?.progress ?? {};
    return `${done} of ${wanted}`;
  };

  test('counts all six inherited weaknesses, including those fixed before time advances', () => {
    const session = played('06-somebody-elses-cluster');
    expect(mended(session)).toBe('0 of 6');
    session.submit({ type: 'resumeNode', node: 'NODE2' });
    expect(mended(session)).toBe('1 of 6');
    give(session, powerCable('ARRAY1/psu2', 'UPS-A/out5'), { type: 'pauseNode', node: 'NODE1' });
    expect(mended(session)).toBe('2 of 7');
  });
});
