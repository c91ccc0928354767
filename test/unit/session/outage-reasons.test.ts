import { expect, it } from 'vitest';
import type { Command } from '#domain';
import { exhaust } from '#kernel';
import type { CompiledScriptStep } from '#levels';
import {
  createSession,
  findLateRepair,
  findNeedlessChanges,
  listExposedCauses,
  runScript,
  type Session,
} from '#session';
import { computeCounterfactualsStepwise } from '../../../src/session/counterfactual/compute-counterfactuals.ts';
import { getBuiltInLevel } from '../../levels/support.ts';

type Script = readonly CompiledScriptStep[];

function play(id: string, seed: number, change: (reference: Script) => Script): Session {
  const session = createSession({ level: getBuiltInLevel(id), seed });
  runScript(session, change(session.level.reference), session.level.setup.deadlineMs + 1);
  return session;
}

it('attributes waiting to the root cause that a failure exposed', () => {
  const session = play('06-somebody-elses-cluster', 1, () => []);
  const waiting = session.report().causes.find(({ kind }) => kind === 'diagnosis') ?? expect.fail();
  expect(listExposedCauses(session, waiting)).toContainEqual(expect.objectContaining({ role: 'root' }));
  expect(listExposedCauses(session, { ...waiting, kind: 'failover' })).toEqual([]);
});

it('blames a late repair only for a wait that a timely repair would have prevented', () => {
  const late = play('36-fifteen-minutes', 2, (reference) => reference.slice(0, 1));
  expect(findLateRepair(late)?.fault.data).toMatchObject({ hit: 'NODE1/nic1' });
  expect(findLateRepair(play('37-half-an-hour', 4711, (reference) => reference))).toBeUndefined();
});

it('does not call it needless to set a damaged database aside before a restore', () => {
  const path = 'S:\\Exchsrvr\\MDBDATA\\priv1.edb';
  const command = {
    type: 'moveDataFile',
    node: 'NODE1',
    server: 'EVS1',
    path,
    destination: `${path}.bad`,
  } as const;
  const session = play('45-corrupt-database', 7, (reference) => [
    { name: '', waitMs: 0, patienceMs: 0, untilObjective: null, command },
    ...reference,
  ]);
  expect(session.level.drawn).toContain('damaged');
  expect(
    session.frame().world.events.filter(({ type, at }) => type === 'command.refused' && at >= 0),
  ).toEqual([]);
  expect([session.report().medal, findNeedlessChanges(session, [])]).toEqual(['gold', []]);
});

const now = (command: Command) => ({ name: '', waitMs: 0, patienceMs: 0, untilObjective: null, command });

it('lists a change and its reversal as one item (F2)', () => {
  const [pause, resume] = [
    { type: 'pauseNode', node: 'NODE1' },
    { type: 'resumeNode', node: 'NODE1' },
  ] as const;
  const session = play('40-comes-and-goes', 12, (reference) => [now(pause), now(resume), ...reference]);
  expect(findNeedlessChanges(session, [])).toEqual([
    { at: 0, command: pause, together: [{ at: 0, command: resume }] },
  ]);
});

it('does not promise to avoid a fault that follows the active node', () => {
  const session = play('35-one-after-the-other', 2, (reference) => reference);
  const { lostUserMinutes = 0, without = 0 } = exhaust(computeCounterfactualsStepwise(session)).at(-1) ?? {};
  expect(without).toBeGreaterThan(0);
  expect(without).toBeLessThan(lostUserMinutes);
});
