import { expect, it } from 'vitest';
import { type Command, listUnfixedCauses } from '#domain';
import { minutes } from '#kernel';
import type { CompiledScriptStep } from '#levels';
import {
  createSession,
  findClosedLogGap,
  findMistakes,
  findNeedlessChanges,
  findUndoingAction,
  runScript,
  type Session,
} from '#session';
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

it('withholds gold for deleted logs in spite of a later backup if the stores must stay recoverable', () => {
  const session = play('43-log-drive-filling-up', 2, (reference) => [
    step({ type: 'deleteLogFiles', ...logs }),
    ...reference.filter(({ command }) => command.type !== 'moveLogFiles'),
  ]);
  expect(session.report()).toMatchObject({
    medal: 'silver',
    assessment: { unsafeActs: [{ constraint: { kind: 'keepRecoverable' } }] },
  });
  expect(findClosedLogGap(session)).toMatchObject({ seq: 1, subject: 'EVS1' });
  // The deletion met an objective, so it is not a needless change either.
  expect(findNeedlessChanges(session, [])).toEqual([]);
});

it('withholds gold if a resource of a group that must be online is taken offline again', () => {
  const offline = { type: 'offlineResource', resource: 'SMTP Virtual Server Instance - (EVS1)' } as const;
  const describe = { type: 'setGroupProperties', group: 'EVS1', description: 'Checked' } as const;
  const session = play('47-failover-test', 101, (reference) => [
    ...reference,
    step(offline, 5),
    step(describe),
  ]);
  expect(session.report().assessment?.undoneObjectives).toContain('resources');
  expect(session.report().medal).not.toBe('gold');
  expect(findUndoingAction(session, 'resources')?.command).toEqual(offline);
});

it('reports a recovered Cluster service as fixed although the public network is partitioned', () => {
  const session = play('33-all-lamps-green', 1, () => [
    step({ type: 'setNetworkProperties', network: 'Private', role: 'internal' }),
  ]);
  expect(listUnfixedCauses(session.frame().world).map(({ id }) => id)).toEqual(['partition']);
});

it('reports two pulled power cords as one mistake', () => {
  const session = play('26-another-colleague', 4, (reference) => [
    ...reference.filter((one) => one.untilObjective === null && one.untilFault === undefined),
    step({ type: 'disconnectCable', port: 'NODE1/psu1' }, 3),
    step({ type: 'disconnectCable', port: 'NODE1/psu2' }),
    step({ type: 'connectCable', cableKind: 'power', from: 'NODE1/psu1', to: 'PDU-A/out1' }, 4),
    step({ type: 'connectCable', cableKind: 'power', from: 'NODE1/psu2', to: 'UPS-A/out3' }),
    step({ type: 'pressPowerButton', device: 'NODE1' }),
  ]);
  expect(findMistakes(session)).toMatchObject([{ rule: 'powerCut' }]);
});

it('allows deleting archived logs once a full backup has made them unnecessary', () => {
  const folder = '\\\\DC1\\Archive\\Logs';
  const session = play('43-log-drive-filling-up', 2, (reference) => [
    step({ type: 'moveLogFiles', ...logs, destination: folder }),
    ...reference.filter(({ command }) => command.type !== 'moveLogFiles'),
    step({ type: 'deleteLogFiles', ...logs, logs: 'all', folder }),
  ]);
  expect(session.frame().world.events.some(({ type }) => type === 'logs.deleted')).toBe(true);
  expect(session.report().medal).toBe('gold');
  expect(findClosedLogGap(session)).toBeUndefined();
});
