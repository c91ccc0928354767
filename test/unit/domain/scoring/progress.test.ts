import { describe, expect, test } from 'vitest';
import type { Command } from '#domain';
import { type ConditionProgress, getConditionProgress, type StepCondition } from '#domain/selectors';
import { minutes, ms } from '#kernel';
import { createObjectiveTracker, createSession, runScript, type Session } from '#session';
import { getBuiltInLevel } from '../../../levels/support.ts';

/** Returns a session that has played the first `steps` steps of the reference solution. */
function playSteps(levelId: string, steps = 0): Session {
  const level = getBuiltInLevel(levelId);
  const session = createSession({ level, seed: 1 });
  if (steps > 0) runScript(session, level.reference.slice(0, steps), ms(minutes(40)));
  return session;
}

const progress = (session: Session, need: StepCondition): ConditionProgress =>
  getConditionProgress(session.frame().world, need);
const formatProgress = (session: Session, need: StepCondition): string => {
  const { done, wanted } = progress(session, need);
  return `${done} of ${wanted}`;
};
const completedParts = (session: Session, need: StepCondition): readonly string[] =>
  progress(session, need).parts.flatMap(({ name, isSatisfied }) => (isSatisfied ? [name] : []));

function submitAndWait(session: Session, ...commands: readonly Command[]): void {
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
    const session = playSteps('01-first-cluster');
    const need: StepCondition = { kind: 'cabled', cables: 'power', each: 2, devices: 3 };
    submitAndWait(session, powerCable('NODE1/psu1', 'PDU-A/out2'), powerCable('NODE1/psu2', 'PDU-A/out3'));
    expect(formatProgress(session, need)).toBe('0 of 3');
    submitAndWait(session, powerCable('NODE2/psu1', 'PDU-A/out4'), powerCable('NODE2/psu2', 'UPS-A/out2'));
    expect([formatProgress(session, need), completedParts(session, need)]).toEqual(['1 of 3', ['NODE2']]);
  });

  test('a disk is ready once it has a volume', () => {
    const need: StepCondition = { kind: 'volumesReady', disks: 2 };
    const { reference } = getBuiltInLevel('01-first-cluster');
    const formats = reference.findIndex(({ command }) => command.type === 'formatVolume');
    expect(formatProgress(playSteps('01-first-cluster', formats), need)).toBe('0 of 2');
    const session = playSteps('01-first-cluster', formats + 1);
    expect([formatProgress(session, need), completedParts(session, need)]).toEqual(['1 of 2', ['1']]);
  });
});

describe('objective progress', () => {
  test('lists the nodes that are up and drops a node that stops', () => {
    const session = playSteps('02-two-of-everything');
    const need: StepCondition = { kind: 'clusterFormed', nodes: 2 };
    expect(completedParts(session, need)).toEqual(['NODE1', 'NODE2']);
    submitAndWait(session, { type: 'stopClusterService', node: 'NODE2' });
    expect([formatProgress(session, need), completedParts(session, need)]).toEqual(['1 of 2', ['NODE1']]);
  });

  test('is incomplete while a group is online on the wrong node', () => {
    const session = playSteps('15-in-a-ring');
    const need = (on: string): StepCondition => ({ kind: 'groupOnline', group: 'STOCK', on: [on] });
    const { done, wanted } = progress(session, need('NODE2'));
    expect(done).toBe(wanted);
    expect(progress(session, need('NODE3')).done).toBe(0);
  });

  test('shows a fault as pending until it occurs', () => {
    const session = playSteps('03-one-road-too-few');
    const need: StepCondition = { kind: 'faultSurvived', fault: 'heartbeat-cable' };
    expect(progress(session, need)).toMatchObject({ isAwaited: true, done: 0 });
    session.advanceTo(ms(minutes(85)));
    expect(progress(session, need).isAwaited).toBe(false);
  });
});

describe('repair progress', () => {
  const repairProgress = (session: Session): string => {
    const { done, wanted } = createObjectiveTracker(session).current()?.progress ?? {};
    return `${done} of ${wanted}`;
  };

  test('counts all six inherited weaknesses, including those fixed before time advances', () => {
    const session = playSteps('06-somebody-elses-cluster');
    expect(repairProgress(session)).toBe('0 of 6');
    session.submit({ type: 'resumeNode', node: 'NODE2' });
    expect(repairProgress(session)).toBe('1 of 6');
    submitAndWait(session, powerCable('ARRAY1/psu2', 'UPS-A/out5'), { type: 'pauseNode', node: 'NODE1' });
    // A new gap does not change the total.
    expect(repairProgress(session)).toBe('2 of 6');
  });
});
