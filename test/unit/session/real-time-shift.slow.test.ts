import { describe, expect, it } from 'vitest';
import { translateEnglish } from '#courseware/translate';
import {
  type Command,
  type Diagnosis,
  listProposals,
  PROPOSAL_FAULT,
  proposalSpecs,
  type ShiftProposalId,
  shiftProposalIds,
  type World,
} from '#domain';
import {
  countAllAffectedUsers,
  countInRanges,
  findEvsByName,
  listLogFiles,
  listRunningCopies,
  listShiftIncidents,
  listUnfixedCauses,
} from '#domain/selectors';
import { getDiagnosisPoints } from '#exam';
import { minutes, ms, seconds } from '#kernel';
import { finishCommand, initialShellState, planCommandLine } from '#prompt';
import { createSession, openSave, runScript, type Session, START_REAL_TIME, withoutMode } from '#session';
import { listPagerMessages } from '../../../src/app/game/pager/pager-messages.ts';
import { getPagerOptions } from '../../../src/app/game/pager/pager-options.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { startVariant } from '../../support/level-variants.ts';
import { closeWithCorrectReport, listCorrectDiagnoses, playShift } from '../../support/real-time-shift.ts';
import { quietRules, startYear } from '../../support/years.ts';

const LEVEL = '37-half-an-hour';
const FOLDER = 'S:\\Exchsrvr\\MDBDATA';
const ARCHIVE = '\\\\DC1\\Archive';
const group = { node: 'NODE1', server: 'EVS1', storageGroup: 'First Storage Group' } as const;
const mailboxStore = { ...group, store: 'Mailbox Store (EVS1)' } as const;

const worldOf = (session: Session): World => session.frame().world;
const wait = (session: Session, spanMs: number) => session.advanceTo(ms(worldOf(session).now + spanMs));
const act = (session: Session, command: Command) =>
  expect(session.submit(command)).toMatchObject({ ok: true });
const copyOf = (session: Session) => session.fork(worldOf(session).now);
const listFiles = (session: Session) => findEvsByName(worldOf(session), 'EVS1')?.looseFiles ?? [];
const countArchivedLogs = (session: Session) =>
  countInRanges(listFiles(session).flatMap((file) => (file.kind === 'logs' ? file.logs : [])));

function countLogs(session: Session): number {
  const [first = expect.fail()] = findEvsByName(worldOf(session), 'EVS1')?.storageGroups ?? [];
  return countInRanges(listLogFiles(worldOf(session), first));
}

function startShift(first: Command = START_REAL_TIME): Session {
  const session = createSession({ level: getBuiltInLevel(LEVEL), seed: 1 });
  act(session, first);
  return session;
}

describe('a copy', () => {
  const moveLogs = { type: 'moveLogFiles', ...group, logs: 'committed', destination: ARCHIVE } as const;
  const copyDatabase = {
    type: 'moveDataFile',
    node: 'NODE1',
    server: 'EVS1',
    path: `${FOLDER}\\priv1.edb`,
    destination: `${ARCHIVE}\\priv1.edb`,
    copy: true,
  } as const;

  function withFullDrive(first?: Command): Session {
    const session = startShift(first);
    session.submit(
      { type: 'injectFault', fault: 'logDriveFull', target: { kind: 'evs', evs: 'EVS1' } },
      'instructor',
    );
    return session;
  }

  it('also takes time without the rules of a real-time shift', () => {
    const session = withFullDrive({ type: 'startRealTime' });
    act(session, moveLogs);
    expect(countArchivedLogs(session)).toBe(0);
    expect(worldOf(session).goal.incident).not.toHaveProperty('shift');
  });

  it('delivers logs at a steady rate, which frees enough space to mount a store', () => {
    const session = withFullDrive();
    const total = countLogs(session);
    act(session, moveLogs);
    expect(countArchivedLogs(session)).toBe(0);
    wait(session, seconds(30));
    // 2 GB of logs
    expect(countArchivedLogs(session)).toBeCloseTo(410, -1);
    expect(countLogs(session) + countArchivedLogs(session)).toBe(total);
    act(session, { type: 'mountStore', ...mailboxStore });
    wait(session, minutes(1));
    expect(countAllAffectedUsers(worldOf(session))).toBe(0);
    expect(listRunningCopies(worldOf(session))).toHaveLength(1);
  });

  it.each<[string, Command]>([
    ['it is stopped', { type: 'stopFileCopy', node: 'NODE1' }],
    ['the disk moves to another node', { type: 'moveGroup', group: 'EVS1', to: 'NODE2' }],
    ['the computer loses power', { type: 'holdPowerButton', device: 'NODE1' }],
  ])('keeps the logs that have arrived and loses none if %s', (_, interruption) => {
    const session = withFullDrive();
    const total = countLogs(session);
    act(session, moveLogs);
    wait(session, seconds(15));
    act(session, interruption);
    wait(session, minutes(2));
    expect(listRunningCopies(worldOf(session))).toEqual([]);
    expect(countArchivedLogs(session)).toBeGreaterThan(0);
    expect(countLogs(session) + countArchivedLogs(session)).toBe(total);
  });

  it('creates a file only at the end, and fails if the source is opened first', () => {
    const session = startShift();
    act(session, { type: 'dismountStore', ...group, store: 'Public Folder Store (EVS1)' });
    const small = { ...copyDatabase, path: `${FOLDER}\\pub1.edb`, destination: `${ARCHIVE}\\pub1.edb` };
    const result = session.query(small);
    act(session, small);
    wait(session, seconds((result.ok && result.simSeconds) || 0));
    expect(listFiles(session).map(({ path }) => path)).toContain(small.destination);

    act(session, { type: 'dismountStore', ...mailboxStore });
    act(session, copyDatabase);
    act(session, { type: 'mountStore', ...mailboxStore });
    wait(session, seconds(40));
    expect(listRunningCopies(worldOf(session))).toEqual([]);
    expect(listFiles(session).map(({ path }) => path)).not.toContain(copyDatabase.destination);
  });

  it('is not needed for a move within one volume', () => {
    const session = withFullDrive();
    act(session, { ...moveLogs, destination: 'S:\\Old' });
    expect(countArchivedLogs(session)).toBeGreaterThan(10_000);
  });

  it('holds back the next step of a script at a cutoff', () => {
    const session = withFullDrive();
    const script = [moveLogs, { type: 'pauseNode', node: 'NODE2' } as const].map((command) => ({
      name: '',
      waitMs: 0,
      patienceMs: 0,
      untilObjective: null,
      command,
    }));
    expect(runScript(session, script, Infinity, minutes(1))).toEqual({ given: 1, refused: [] });
  });

  it.each([
    ['move', 1, 9],
    ['xcopy', 2, 0],
  ])('makes %s wait, and reports how many files arrived before Ctrl+C', (program, exitCode, width) => {
    const session = withFullDrive();
    const line = `${program} ${FOLDER}\\E000*.log ${ARCHIVE}`;
    const plan = planCommandLine(worldOf(session), initialShellState('NODE1'), line);
    const results = plan.commands.map((command) => session.submit(command));
    wait(session, minutes(1));
    expect(plan.waitFor?.done(worldOf(session))).toBe(false);
    expect(plan.waitFor?.progress?.(worldOf(session)).percent).toBe(4);
    act(session, plan.waitFor?.cancel ?? expect.fail());
    const { output, place } = finishCommand(plan, results, worldOf(session));
    expect(place.errorLevel).toBe(exitCode);
    expect(output.at(-1)).toMatchObject({
      params: { files: String(countArchivedLogs(session)).padStart(width) },
    });
  });

  it('is part of moving the log folder in System Manager, and takes time in a year too', () => {
    const session = startYear(1, quietRules);
    const getSeconds = (command: Command) => {
      const result = session.query(command);
      return result.ok ? result.simSeconds : expect.fail(result.reason);
    };
    session.submit(
      { type: 'injectFault', fault: 'logDriveFull', target: { kind: 'evs', evs: 'EVS1' } },
      'instructor',
    );
    const copySeconds = getSeconds({ ...moveLogs, logs: 'all' }) ?? 0;
    expect(copySeconds).toBeGreaterThan(60);
    expect(getSeconds({ type: 'setStorageGroupPaths', ...group, logPath: FOLDER, systemPath: FOLDER })).toBe(
      copySeconds + 30,
    );
  });

  it('continues after a save is reopened', () => {
    const session = withFullDrive();
    act(session, moveLogs);
    wait(session, seconds(25));
    const opened = openSave(structuredClone(session.save()), () => getBuiltInLevel(LEVEL));
    const resumed = opened.ok ? opened.value : expect.fail();
    for (const one of [session, resumed]) wait(one, seconds(25));
    expect(resumed.hash()).toBe(session.hash());
  });
});

describe('the report', () => {
  const played = playShift(startVariant(LEVEL, 'first-hang', 'second-cable', 'pauses', 'third-power'));
  const correct = listCorrectDiagnoses(played);
  const [hang = expect.fail(), cable = expect.fail()] = correct;
  const wrong: Diagnosis = { component: 'DC1', cause: 'clockSkew' };

  it.each<[string, readonly Diagnosis[], string, number]>([
    ['correct diagnoses in any order', correct.toReversed(), 'correct', 30],
    ['a repeated diagnosis only for what it gets right', [cable, wrong, cable, wrong], 'partial', 11],
    ['a missing diagnosis as incorrect', [hang, cable], 'partial', 15],
    ['half of a diagnosis', [{ ...hang, component: 'DC1' }, wrong, wrong, wrong], 'partial', 4],
    ['no correct part', [wrong, wrong, wrong, wrong], 'incorrect', 0],
  ])('counts %s', (_, diagnoses, grade, points) => {
    const session = copyOf(played);
    act(session, { type: 'closeIncident', diagnoses });
    expect(session.report()).toMatchObject({ medal: 'gold', diagnosis: { grade } });
    expect(getDiagnosisPoints(session.report(), false)).toBe(points);
  });

  it('includes an injected fault only if it interrupted users', () => {
    const session = copyOf(played);
    session.submit(
      { type: 'injectFault', fault: 'tapeDrive', target: { kind: 'evs', evs: 'EVS1' } },
      'instructor',
    );
    session.submit({ type: 'injectFault', fault: 'hang', target: { kind: 'ownerOfEvs' } }, 'instructor');
    wait(session, minutes(1));
    expect(listShiftIncidents(worldOf(session))).toHaveLength(correct.length + 1);
  });

  it('accepts only one diagnosis after real-time mode has been given up', () => {
    const session = withoutMode(played);
    expect(session.query({ type: 'closeIncident', diagnoses: correct })).toMatchObject({
      reason: 'incident.oneDiagnosis',
    });
  });
});

describe('a proposal', () => {
  const level = getBuiltInLevel('36-fifteen-minutes');
  const seeds = new Map<string, number>();
  for (let seed = 1; seed <= 40 && seeds.size < shiftProposalIds.length; seed += 1) {
    const session = createSession({ level, seed });
    session.submit(START_REAL_TIME);
    const id = String(worldOf(session).queue.find(({ to }) => to === 'shift')?.event['id']);
    seeds.set(id, seeds.get(id) ?? seed);
  }
  const play = (id: ShiftProposalId, answer: 'wrong' | 'none') =>
    playShift(createSession({ level, seed: seeds.get(id) ?? expect.fail(id) }), {
      answer,
      untilMs: minutes(15),
    });
  const evs = { kind: 'evs', evs: 'EVS1' } as const;
  const repairs: Readonly<Record<ShiftProposalId, Command>> = {
    protectObjects: { type: 'changeComputerObject', name: 'EVS1', action: 'restore' },
    resetPassword: { type: 'callTechnician', fault: 'passwordChanged', target: { kind: 'cluster' } },
    dynamicWins: {
      type: 'callTechnician',
      fault: 'staticWins',
      target: { kind: 'resource', resource: 'EVS1 Network Name' },
    },
    startOldServer: { type: 'callTechnician', fault: 'oldServer', target: evs },
    dismountPublicStore: { type: 'mountStore', ...group, store: 'Public Folder Store (EVS1)' },
  };

  it.each(shiftProposalIds)('%s: repairing the result of a wrong answer keeps gold', (id) => {
    const session = play(id, 'wrong');
    expect(listUnfixedCauses(worldOf(session)).map((cause) => cause.id)).toContain(PROPOSAL_FAULT);
    wait(session, minutes(10));
    act(session, repairs[id]);
    wait(session, minutes(40));
    expect(closeWithCorrectReport(session)).toMatchObject({ medal: 'gold', unfixedCauses: [] });
  });

  it.each(['protectObjects', 'startOldServer'] as const)('%s: without an answer, no change is made', (id) => {
    const session = play(id, 'none');
    expect(listProposals(worldOf(session))).toMatchObject([{ id, state: 'expired' }]);
    expect(closeWithCorrectReport(session).medal).toBe(proposalSpecs[id].isGood ? 'silver' : 'gold');
  });
});

describe('a warning', () => {
  const start = () => startVariant(LEVEL, 'first-hang', 'second-logs', 'worn-data-drive');
  const findTime = (session: Session, type: string) =>
    worldOf(session).events.find((event) => event.type === type)?.at;

  it('precedes a full log drive and a drive failure, and no message says how many users are affected', () => {
    const session = playShift(start());
    const warnedAt = findTime(session, 'volume.nearlyFull') ?? expect.fail();
    expect(findTime(session, 'exchange.logDriveFull')).toBe(warnedAt + minutes(3));
    const messages = listPagerMessages(
      worldOf(session),
      translateEnglish,
      getPagerOptions(session.level, 'en', false),
    );
    expect(messages).toContainEqual(expect.objectContaining({ at: warnedAt, tone: 'warning' }));
    const text = messages.map(({ title, body }) => `${title} ${body}`).join();
    expect(text).toContain('amber light');
    expect(text).not.toMatch(/\d+ (users|mailboxes|people)/);
  });

  it('prevents the outage if the trainee frees space in time', () => {
    const session = playShift(start(), { untilMs: minutes(7) });
    const node = session.frame().world.events.findLast((event) => event.type === 'volume.nearlyFull')
      ?.data.node;
    act(session, {
      type: 'moveLogFiles',
      ...group,
      node: node ?? '',
      logs: 'committed',
      destination: ARCHIVE,
    });
    wait(session, minutes(5));
    expect(findTime(session, 'exchange.logDriveFull')).toBeUndefined();
    expect(listShiftIncidents(worldOf(session)).map(({ id }) => id)).toEqual(['first-hang']);
  });

  it('reports a UPS that is on battery, even in a shift without monitoring', () => {
    // No built-in shift has power feeds that can fail.
    const session = createSession({ level: getBuiltInLevel('64-power-failure'), seed: 1 });
    const options = getPagerOptions(getBuiltInLevel('38-an-hour'), 'en', false);
    session.submit({ type: 'injectFault', fault: 'utility', target: { kind: 'cluster' } }, 'instructor');
    wait(session, seconds(5));
    expect(
      listPagerMessages(worldOf(session), translateEnglish, options).map(({ title }) => title),
    ).toContainEqual(expect.stringContaining('battery'));
  });
});
