import { expect, it } from 'vitest';
import type { Command } from '#domain';
import { minutes } from '#kernel';
import type { CompiledScriptStep } from '#levels';
import { createSession, findMistakes, findNeedlessChanges, runScript, type Session } from '#session';
import { getBuiltInLevel } from './support.ts';

type Script = readonly CompiledScriptStep[];

const step = (command: Command, waitMinutes = 1): CompiledScriptStep => ({
  name: '',
  waitMs: minutes(waitMinutes),
  patienceMs: 0,
  untilObjective: null,
  command,
});

/** Plays a variation of the reference solution to the end of the level. */
function play(levelId: string, seed: number, vary: (reference: Script) => Script): Session {
  const session = createSession({ level: getBuiltInLevel(levelId), seed });
  runScript(session, vary(session.level.reference), session.level.setup.deadlineMs + minutes(90));
  return session;
}

const logs = {
  node: 'NODE1',
  server: 'EVS1',
  storageGroup: 'First Storage Group',
  logs: 'committed',
} as const;

it('blames a needless outage, and not the shorter outage that the task requires', () => {
  const report = play('12-room-for-everyone', 2, (reference) => [
    step({ type: 'offlineGroup', group: 'EVS1' }),
    step({ type: 'onlineGroup', group: 'EVS1' }),
    ...reference.map((one, index) => (index === 0 ? { ...one, waitMs: minutes(4) } : one)),
  ]).report();
  expect(report.assessment?.unsafeActs).toMatchObject([{ rule: 'constraint', seq: 1 }]);
  expect(report.assessment?.downtime?.avoidable).toMatchObject([{ seq: 1, isOverrun: false }]);
});

it('does not count the restart of an unrelated node as a repair', () => {
  const { causes } = play('31-half-the-house', 12, () => [
    step({ type: 'restartComputer', node: 'NODE1' }),
  ]).report();
  expect(causes.filter(({ cause }) => cause.kind === 'start').map(({ kind }) => kind)).toEqual(['diagnosis']);
});

it('does not call a change needless if it met an objective', () => {
  const session = play('43-log-drive-filling-up', 2, (reference) => [
    step({ type: 'deleteLogFiles', ...logs }),
    ...reference.filter(({ command }) => command.type !== 'moveLogFiles'),
  ]);
  expect(session.report().outcome).toBe('won');
  expect(findNeedlessChanges(session, findMistakes(session))).toEqual([]);
});

it('withholds gold if a resource of a group that must be online is taken offline again', () => {
  const offline = { type: 'offlineResource', resource: 'SMTP Virtual Server Instance - (EVS1)' } as const;
  const report = play('47-failover-test', 101, (reference) => [...reference, step(offline, 5)]).report();
  expect(report.assessment?.undoneObjectives).toContain('resources');
  expect(report.medal).not.toBe('gold');
});
