import { expect, it } from 'vitest';
import type { Command } from '#domain';
import { minutes } from '#kernel';
import {
  createObjectiveTracker,
  createSession,
  followHelp,
  getClues,
  getNextStep,
  type Session,
  serves,
} from '#session';
import { nextRules, openSaveOrThrow } from '../released/saved-runs.ts';
import { startDnsLab, wait } from '../support/sandbox-lab.ts';
import { loadEnglish } from '../unit/inspector/support.ts';
import { getBuiltInLevel } from './support.ts';

/** Asks about an objective after these commands, and returns the first hint's symptoms and the third hint's step. */
function ask(id: string, focus: string, commands: readonly Command[], waitMinutes: number) {
  const session = createSession({ level: getBuiltInLevel(id), seed: 1 });
  for (const command of commands) expect(session.submit(command, 'trainee:1')).toMatchObject({ ok: true });
  session.advanceTo(minutes(waitMinutes));
  return askAbout(session, focus);
}

function askAbout(session: Session, focus: string) {
  const view =
    createObjectiveTracker(session)
      .objectives()
      .find((one) => one.id === focus) ?? expect.fail(focus);
  const { step } = getNextStep(session, { focus });
  if (step.kind !== 'act') return expect.fail(step.kind);
  const isServed = serves(step.purpose, focus);
  return { session, step, isServed, clues: getClues(session, view, step) };
}

const MOVE: Command = { type: 'moveGroup', group: 'EVS1', to: '' };
const findStep = (id: string, type: Command['type']) =>
  getBuiltInLevel(id).reference.find(({ command }) => command.type === type)?.command ?? expect.fail(type);

it('stays on the objective that the trainee has asked about (H7)', () => {
  const backup = ask('46-roll-out-service-pack', 'backup', [MOVE], 3);
  expect(backup).toMatchObject({ isServed: true, step: { command: { type: 'backUpStores' } } });
  const schedule = ask('42-set-up-backups', 'schedule', [], 0);
  expect(schedule).toMatchObject({ isServed: true, step: { command: { type: 'scheduleBackup' } } });
  const alarm = ask('12-room-for-everyone', 'watched', [], 0);
  expect(alarm).toMatchObject({ isServed: true, step: { command: { type: 'setMonitoring' } } });
});

it('says what must come first, and does not show the hints for the later work (H7)', () => {
  const { isServed, step, clues } = ask('46-roll-out-service-pack', 'first-node', [MOVE], 3);
  expect({ isServed, step }).toMatchObject({
    isServed: false,
    step: { command: { type: 'backUpStores' }, purpose: { objective: 'backup' } },
  });
  expect(clues).toMatchObject({ isAuthoredTrue: false, symptoms: [{ part: { code: 'updatedNodes' } }] });
});

it('names the store that a backup left out, and backs it up next', () => {
  const partial = {
    ...findStep('42-set-up-backups', 'backUpStores'),
    stores: ['Mailbox Store (EVS1)'],
  };
  const { session, step, isServed, clues } = ask('42-set-up-backups', 'backup', [partial as Command], 120);
  expect(JSON.stringify(clues?.symptoms)).toContain('"stores":"Public Folder Store (EVS1)"');
  expect([isServed, step.command.type]).toEqual([true, 'backUpStores']);
  expect(followHelp(session)).toMatchObject({ restarts: 0 });
});

it('names logs that were left with the database, and moves them next', () => {
  const id = '12-room-for-everyone';
  const group = {
    ...findStep(id, 'createStorageGroup'),
    logPath: 'T:\\Logs',
    systemPath: 'T:\\Logs',
  } as Command;
  const { step, isServed } = ask(
    id,
    'room',
    [group, findStep(id, 'createMailboxStore'), findStep(id, 'mountStore')],
    2,
  );
  expect([isServed, JSON.stringify(step.command)]).toEqual([true, expect.stringContaining('U:')]);
});

it("keeps a custom lab's fault apart from a cable that the trainee has unplugged (H7)", async () => {
  await loadEnglish();
  const session = startDnsLab();
  session.submit({ type: 'disconnectCable', port: 'NODE2/hba1' }, 'trainee:1');
  const repair = askAbout(session, 'repair-1');
  expect(repair).toMatchObject({
    isServed: true,
    step: { command: { fault: 'dnsServer' } },
    clues: { isAuthoredTrue: true, symptoms: [], command: null },
  });
  session.submit(repair.step.command, 'trainee:1');
  wait(session, minutes(11));
  const command = { type: 'connectCable', from: 'NODE2/hba1' };
  expect(askAbout(session, 'redundancy')).toMatchObject({
    isServed: true,
    step: { command },
    clues: { command },
  });
});

it("names the trainee's own change only for an objective that it could block (H7)", () => {
  const readClues = (id: string, focus: string, command: Command) => {
    const session = createSession({ level: getBuiltInLevel(id), seed: 1 });
    expect(session.submit(command, 'trainee:1')).toMatchObject({ ok: true });
    const views = createObjectiveTracker(session).objectives();
    return getClues(session, views.find((one) => one.id === focus) ?? expect.fail(focus), null);
  };
  const unplug: Command = { type: 'disconnectCable', port: 'NODE2/hba1' };
  const policy: Command = { type: 'setGroupProperties', group: 'EVS1', failoverThreshold: 0 };
  const aside = { isAuthoredTrue: true, command: null };
  expect(readClues('27-not-arrived', 'mail', unplug)).toMatchObject({
    ...aside,
    symptoms: [{ kind: 'outage' }],
  });
  expect(readClues('66-overnight-work', 'redundancy', policy)).toMatchObject({ ...aside, symptoms: [] });
  expect(readClues('66-overnight-work', 'redundancy', unplug)?.command?.type).toBe('connectCable');
  expect(readClues('27-not-arrived', 'mail', { type: 'pauseNode', node: 'NODE2' })?.command?.type).toBe(
    'resumeNode',
  );
});

it("leaves out a level's own hints for steps that were taken before an upgrade (H5)", async () => {
  const id = '04-first-virtual-server';
  const session = createSession({ level: getBuiltInLevel(id), seed: 1 });
  const isAuthored = async () => {
    const upgraded = await openSaveOrThrow(session.save(), nextRules);
    const view = createObjectiveTracker(upgraded).current();
    return getClues(upgraded, view, getNextStep(upgraded).step)?.isAuthoredTrue;
  };
  expect(await isAuthored()).toBe(true);
  session.submit(findStep(id, 'createGroup'), 'trainee:1');
  expect(await isAuthored()).toBe(false);
});
