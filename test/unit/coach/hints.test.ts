import { beforeAll, describe, expect, it } from 'vitest';
import type { Command } from '#domain';
import { listParts } from '#domain/selectors';
import { minutes, ms } from '#kernel';
import {
  createHelpPlanner,
  createObjectiveTracker,
  createSession,
  findAdminNode,
  findEarlyTest,
  findPointBefore,
  followHelp,
  getClues,
  getNextStep,
  listOpenSymptoms,
  returnTo,
  revealsRootCause,
  reviewEarlyTest,
  type Session,
  START_REAL_TIME,
  toHelpRequest,
} from '#session';
import { describeSymptom } from '../../../src/app/game/help/symptom-text.ts';
import { describeApproach, describeClue } from '../../../src/app/play/room/help/hint-text.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { findSeedWithVariant } from '../../support/cases.ts';
import { wait, worldOf } from '../../support/sandbox-lab.ts';
import { quietRules, startYear } from '../../support/years.ts';
import { loadEnglish } from '../inspector/support.ts';

beforeAll(loadEnglish);

const start = (id: string, seed = 1) => createSession({ level: getBuiltInLevel(id), seed });
const submitAll = (session: Session, commands: readonly Command[]) => {
  for (const command of commands) expect(session.submit(command), command.type).toMatchObject({ ok: true });
};
const listSolution = ({ level }: Session) => level.reference.map(({ command }) => command);

function readHints(session: Session) {
  const world = worldOf(session);
  const step = world.year === undefined ? getNextStep(session).step : null;
  const clues = getClues(session, createObjectiveTracker(session).current(), step) ?? expect.fail();
  const clue = describeClue(world, clues);
  return {
    isAuthored: clues.isAuthoredTrue,
    clue,
    approach: describeApproach(world, clues, undefined),
    step,
  };
}

/** Plays level 02 up to its test, with one power cord of the array still missing. */
function missTheTest() {
  const session = start('02-two-of-everything');
  const late = listSolution(session).filter((one) => 'from' in one && one.from === 'ARRAY1/psu2');
  submitAll(
    session,
    listSolution(session).filter((one) => one.type === 'connectCable' && !late.includes(one)),
  );
  while (findEarlyTest(worldOf(session)) === null) wait(session, minutes(1));
  wait(session, minutes(1));
  return { session, late };
}

describe('the hints of a lab (H5)', () => {
  it('are the level’s own only until a part of the work is done', () => {
    const session = start('02-two-of-everything');
    expect(readHints(session).isAuthored).toBe(true);
    submitAll(session, listSolution(session).slice(0, 1));
    expect(readHints(session)).toMatchObject({
      isAuthored: false,
      clue: expect.stringMatching(/does not have two working power feeds, so/),
      approach: expect.stringMatching(/rear of the rack/),
    });
  });

  it('lead to the technician after a late cord, and the count keeps its total', () => {
    const { session, late } = missTheTest();
    submitAll(session, late);
    wait(session, minutes(10));
    const view = createObjectiveTracker(session).current() ?? expect.fail();
    expect(view.progress.wanted).toBe(5);
    expect(
      describeSymptom(worldOf(session), listOpenSymptoms(worldOf(session), view)[0] ?? expect.fail()),
    ).toMatch(/^PDU-A has failed/);
    const commands: Command[] = [];
    followHelp(session, { onStep: (step) => step.kind === 'act' && commands.push(step.command) });
    expect(commands).toContainEqual(expect.objectContaining({ type: 'callTechnician' }));
    expect(session.report().outcome).toBe('won');
  });
});

describe('a way other than the solution’s', () => {
  function listAdvice(session: Session, medal = 'gold') {
    const advice: string[] = [];
    const run = followHelp(session, {
      onStep: (step) =>
        step.kind !== 'wait' && advice.push(step.kind === 'act' ? step.command.type : step.kind),
    });
    expect(run.session.report().medal).toBe(medal);
    return advice;
  }

  it.each(['T', 'Majority Node Set'])('is corrected by moving the quorum from %s (Q-5)', (quorumDisk) => {
    const session = start('23-the-smallest-disk');
    submitAll(session, [{ ...listSolution(session)[0], quorumDisk } as Command]);
    wait(session, minutes(5));
    expect(readHints(session).clue).toMatch(/The quorum is on .* instead of Disk Q:/);
    const advice = listAdvice(session);
    expect(advice).toContain('setQuorum');
    expect(advice).not.toContain('undo');
  });

  it('is corrected by changing the port rules and the mode of an NLB cluster (B-15)', () => {
    const session = start('20-glass-doors');
    const rules = [{ from: 0, to: 65_535, protocol: 'both', filtering: 'multiple', affinity: 'single' }];
    submitAll(
      session,
      listSolution(session).map((one) =>
        one.type === 'createNlbCluster' ? ({ ...one, rules, mode: 'multicast' } as Command) : one,
      ),
    );
    wait(session, minutes(1));
    // The users are already connected, and each change interrupts them.
    expect(listAdvice(session, 'silver').toSorted()).toEqual(['setNlbMode', 'setNlbPortRules']);
  });

  it('is continued with the name that the trainee has given to a store', () => {
    const session = createSession({
      level: getBuiltInLevel('45-corrupt-database'),
      seed: findSeedWithVariant(getBuiltInLevel('45-corrupt-database'), 'bad-page'),
    });
    const creation = listSolution(session).find(({ type }) => type === 'createMailboxStore');
    wait(session, minutes(2));
    submitAll(session, [{ ...creation, store: 'New Store' } as Command]);
    const advice = listAdvice(session);
    expect(advice).toContain('moveMailboxes');
    expect(advice.filter((one) => one === 'restoreStore' || one === 'createMailboxStore')).toEqual([]);
  });

  it('is accepted if it has met the objective', () => {
    const eviction = start('25-the-one-that-stays');
    submitAll(eviction, [{ type: 'stopClusterService', node: 'NODE2' }]);
    wait(eviction, minutes(5));
    submitAll(eviction, [{ type: 'evictNode', node: 'NODE2' }]);
    expect(listAdvice(eviction)).not.toContain('shutDownComputer');

    const lists = start('21-nobody-takes-everything');
    const targets = { EVS1: [3, 4, 2], STOCK: [2, 4, 3], ORDERS: [4, 2, 3] };
    for (const [group, order] of Object.entries(targets))
      submitAll(lists, [
        { type: 'setGroupProperties', group, preferredOwners: [1, ...order].map((n) => `NODE${n}`) },
      ]);
    expect(listAdvice(lists).filter((one) => one === 'setGroupProperties')).toHaveLength(1);
  });
});

describe('a test that comes too early', () => {
  it('is explained by the weaknesses that it found', () => {
    const { session } = missTheTest();
    const test = findEarlyTest(worldOf(session)) ?? expect.fail();
    expect(test.hit).toBe('PDU-A');
    expect(reviewEarlyTest(session, test)).toMatchObject({
      users: 40,
      weaknesses: [{ weakness: 'singleFeed', subject: 'ARRAY1' }],
    });
  });

  it('can be taken again, without losing the work that was done', () => {
    const { session } = missTheTest();
    const test = findEarlyTest(worldOf(session)) ?? expect.fail();
    const done = session.deeds().length;
    returnTo(session, findPointBefore(session, test) ?? expect.fail());
    expect([worldOf(session).now, session.deeds().length]).toEqual([test.at - minutes(5), done]);
    expect(followHelp(session).session.report().medal).toBe('gold');
  });

  it('is not reported in a run that was ready', () => {
    const session = start('02-two-of-everything');
    followHelp(session, { onStep: () => expect(findEarlyTest(worldOf(session))).toBeNull() });
    expect(session.report().outcome).toBe('won');
  });
});

describe('the hints of a case (H6)', () => {
  function startHalfDone(monitoring: 'full' | 'none') {
    const level = { ...getBuiltInLevel('06-somebody-elses-cluster'), monitoring };
    const session = createSession({ level, seed: 106 });
    submitAll(
      session,
      listSolution(session).filter(({ type }) => ['connectCable', 'setNetworkProperties'].includes(type)),
    );
    return session;
  }

  it("stay the level's own if no monitoring shows what is left", () => {
    expect(readHints(startHalfDone('none'))).toMatchObject({ isAuthored: true, clue: '' });
  });

  it('name the exposed service, and only the third the paused node', () => {
    expect(readHints(startHalfDone('full'))).toMatchObject({
      isAuthored: false,
      clue: 'If the active node fails, EVS1 may not be able to start on another node.',
      step: { kind: 'act' },
    });
  });

  it('explain the recovery switch that the trainee has used', () => {
    const session = start('05-a-log-that-lies');
    followHelp(session, {
      isEnough: () =>
        session.query({ type: 'startClusterService', node: 'NODE1', switches: '/fixquorum' }).ok,
    });
    submitAll(session, [{ type: 'startClusterService', node: 'NODE1', switches: '/fixquorum' }]);
    wait(session, minutes(3));
    expect(readHints(session)).toMatchObject({
      isAuthored: false,
      clue: expect.stringMatching(/started with a recovery switch/),
    });
  });

  it('mark the step for the root cause, but not the one for a contributing cause', () => {
    const level = getBuiltInLevel('30-slow-to-come-back');
    const contributing = createSession({ level, seed: findSeedWithVariant(level, 'paused') });
    const root = start('05-a-log-that-lies');
    const reveals = (session: Session) => {
      followHelp(session, { isEnough: () => getNextStep(session).step.kind === 'act' });
      return revealsRootCause(session, getNextStep(session).step);
    };
    expect([reveals(contributing), reveals(root)]).toEqual([false, true]);
  });
});

it('the hints of a year name the node that is down, and where to look', () => {
  const session = startYear(1, quietRules);
  session.submit({ type: 'injectFault', fault: 'firewall', target: { kind: 'cluster' } }, 'instructor');
  submitAll(session, [{ type: 'restartComputer', node: 'NODE2' }]);
  wait(session, minutes(10));
  expect(readHints(session)).toMatchObject({
    clue: 'The node NODE2 is down.',
    approach: expect.stringMatching(/System log/),
  });
});

it('the hints of a year follow a failed drive to its order', () => {
  const session = startYear(1, quietRules);
  const drive = listParts(worldOf(session)).find(({ kind }) => kind === 'drive') ?? expect.fail();
  session.submit(
    { type: 'injectFault', fault: 'part', target: { kind: 'part', part: drive.name } },
    'instructor',
  );
  wait(session, minutes(1));
  expect(readHints(session).approach).toMatch(/install a replacement/);
  submitAll(session, [{ type: 'orderPart', kind: 'drive', sizeGb: 146 }]);
  expect(readHints(session).approach).toMatch(/^A part is on its way/);
});

it('the directions do not use a node that is shutting down', () => {
  const session = start('03-one-road-too-few');
  submitAll(session, [{ type: 'pressPowerButton', device: 'NODE1' }]);
  expect(findAdminNode(worldOf(session))).toBe('NODE2');
});

it('the hints of a year name an announced change that is still open', () => {
  const session = startYear(4);
  session.submit({ type: 'startQuarter' });
  expect(readHints(session).clue).toContain('announced change');
});

describe('a run that cannot be completed (H3)', () => {
  function runOutOfTime(...first: readonly Command[]): Session {
    const session = start('51-cable-the-cluster');
    submitAll(session, first);
    session.advanceTo(ms(worldOf(session).goal.deadlineMs - 1000));
    return session;
  }

  it('returns to an earlier time, or restarts if undo is unavailable', () => {
    const session = runOutOfTime();
    expect(getNextStep(session).step).toMatchObject({
      kind: 'undo',
      obstacle: { kind: 'timeLimit' },
      to: { undone: [] },
    });
    expect(getNextStep(session, { canUndo: false }).step).toEqual({
      kind: 'restart',
      obstacle: { kind: 'timeLimit' },
    });
  });

  it('offers no undo in real time', () => {
    const session = start('05-a-log-that-lies');
    submitAll(session, [START_REAL_TIME]);
    session.advanceTo(ms(worldOf(session).goal.deadlineMs - 1000));
    expect(getNextStep(session).step.kind).toBe('restart');
  });
});

it('asking for Help leaves the run unchanged, and a worker makes the same plan', () => {
  const { session } = missTheTest();
  const before = JSON.stringify(session.save());
  const { plan } = getNextStep(session);
  expect(createHelpPlanner()(structuredClone(toHelpRequest(session, {})))).toEqual(plan);
  expect(JSON.stringify(session.save())).toBe(before);
  expect(getNextStep(session, { previous: plan }).plan).toBe(plan);
});
