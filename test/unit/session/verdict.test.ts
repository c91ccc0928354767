import { describe, expect, it } from 'vitest';
import { describeUnsafeAct } from '#content';
import { translateEnglish } from '#courseware/translate';
import { type Command, type Constraint, listUnsafeActs } from '#domain';
import { isWrappingUp, listUndoneObjectiveIds } from '#domain/selectors';
import { type Actor, minutes, ms } from '#kernel';
import type { CompiledLevel } from '#levels';
import { closeOpenIncident, createSession, followHelp, getOutcome, runScript, type Session } from '#session';
import { getBuiltInLevel } from '../../levels/support.ts';
import { startVariant } from '../../support/level-variants.ts';

const base = getBuiltInLevel('02-two-of-everything');
const step = (command: Command, waitMs = 0) => ({
  name: '',
  waitMs,
  patienceMs: 0,
  untilObjective: null,
  command,
});
const allowFailback = {
  type: 'setGroupProperties',
  group: 'Cluster Group',
  failback: { kind: 'immediate' },
} as const;
const offline = { type: 'offlineGroup', group: 'EVS1' } as const;
const online = { type: 'onlineGroup', group: 'EVS1' } as const;

/** A running cluster without faults. Its last objective is one command away and says nothing about users. */
function levelWith(
  setup: Partial<CompiledLevel['setup']> = {},
  reference = [step(allowFailback)],
): CompiledLevel {
  const objectives = [
    { id: 'nodes', predicate: { kind: 'clusterFormed', nodes: 2 }, after: [] },
    { id: 'policy', predicate: { kind: 'failbackAllowed', group: 'Cluster Group' }, after: [] },
  ] as const;
  return { ...base, reference, setup: { ...base.setup, faults: [], objectives, ...setup } };
}

const defaultLevel = levelWith();

function play(commands: readonly Command[], level = defaultLevel, actor: Actor = 'trainee:1'): Session {
  const session = createSession({ level, seed: 1 });
  for (const command of commands) {
    expect(session.submit(command, actor), command.type).toMatchObject({ ok: true });
    session.advanceTo(ms(session.frame().world.now + minutes(3)));
  }
  return session;
}

const listRules = (session: Session) => listUnsafeActs(session.frame().world).map(({ rule }) => rule);
const move = (to: string) => ({ type: 'moveGroup', group: 'EVS1', to }) as const;

it('charges a failed move, and not the planned outage that follows it (E-77)', () => {
  const session = createSession({ level: getBuiltInLevel('24-one-node-at-a-time'), seed: 1 });
  followHelp(session, { isEnough: (run) => run.frame().world.goal.objectives[0]?.metAt !== null });
  session.submit(move('NODE2'));
  const seq = session.log().at(-1)?.seq;
  session.advanceTo(ms(session.frame().world.now + minutes(6)));
  expect(followHelp(session).session.report().assessment?.downtime?.avoidable).toMatchObject([{ seq }]);
});

describe('a level without causes', () => {
  it('opens a wrap-up if users are down, and ends as soon as they are served again', () => {
    const session = play([offline, allowFailback]);
    expect(isWrappingUp(session.frame().world)).toBe(true);
    const closed = session.fork(session.frame().world.now);
    closeOpenIncident(closed);
    expect(closed.report()).toMatchObject({ outcome: 'lost', medal: 'none', assessment: { usersDown: 40 } });
    session.submit(online);
    session.advanceTo(minutes(10));
    expect(session.report().outcome).toBe('won');
  });

  it('lets a recovery finish at closing, and counts its downtime', () => {
    const session = play([offline, allowFailback]);
    const { now } = session.frame().world;
    session.submit(online);
    session.submit({ type: 'closeIncident' });
    expect(session.report()).toMatchObject({ outcome: 'won', causes: [{ toMs: session.frame().world.now }] });
    expect(session.frame().world.now).toBeGreaterThan(now);
  });

  it('is completed with users down if its own solution leaves them down', () => {
    const level = levelWith({}, [step(offline), step(allowFailback, minutes(1))]);
    const session = createSession({ level, seed: 1 });
    runScript(session, level.reference, level.setup.deadlineMs);
    expect([getOutcome(session), session.report().medal]).toEqual(['won', 'gold']);
  });
});

describe('a standing objective', () => {
  const stop = { type: 'stopClusterService', node: 'NODE2' } as const;

  it('is undone by the trainee until it holds again', () => {
    expect(listUndoneObjectiveIds(play([stop]).frame().world)).toEqual(['nodes']);
    const restarted = play([stop, { type: 'startClusterService', node: 'NODE2' }]);
    expect(listUndoneObjectiveIds(restarted.frame().world)).toEqual([]);
  });

  it('does not count against the trainee if a fault ends it', () => {
    const fault = { type: 'injectFault', fault: 'power', target: { kind: 'node', node: 'NODE2' } } as const;
    expect(play([fault, allowFailback], defaultLevel, 'script').report().medal).toBe('gold');
  });
});

describe('cutting the power', () => {
  const hold = (device: string) => ({ type: 'holdPowerButton', device }) as const;

  it.each(['NODE2', 'ARRAY1', 'DC1'])('to %s is unsafe while it is in use', (device) => {
    expect(listRules(play([hold(device)]))).toEqual(['powerCut']);
  });

  it('names every running device that loses power', () => {
    const session = startVariant('64-power-failure', 'switch', 'array-supply');
    for (const port of ['NODE1/psu1', 'NODE2/psu1', 'PDU-B/psu1'] as const)
      session.submit({ type: 'disconnectCable', port });
    const [act] = listUnsafeActs(session.frame().world);
    expect(act && describeUnsafeAct(act, translateEnglish)).toBe(
      'You cut the power to NODE1 while it was running. This also stopped NODE2.',
    );
  });

  it('is unsafe with the last cord too', () => {
    expect(listRules(play([{ type: 'disconnectCable', port: 'NODE2/psu1' }]))).toEqual(['powerCut']);
  });

  it('is safe for a server that has stopped responding', () => {
    const hang = { type: 'injectFault', fault: 'hang', target: { kind: 'node', node: 'NODE2' } } as const;
    expect(listRules(play([hang, hold('NODE2')], defaultLevel, 'script'))).toEqual([]);
  });

  it('is not held against the trainee if the instructor does it or the level asks for it', () => {
    expect(listRules(play([hold('NODE2')], defaultLevel, 'instructor'))).toEqual([]);
    const press = { type: 'pressPowerButton', device: 'NODE2' } as const;
    const level = levelWith({}, [
      step(hold('NODE2')),
      step(press, minutes(1)),
      step(allowFailback, minutes(5)),
    ]);
    expect(play([hold('NODE2'), press, allowFailback], level).report().medal).toBe('gold');
    expect(play([hold('NODE2'), press, allowFailback]).report().medal).toBe('silver');
  });
});

const store = { node: 'NODE1', server: 'EVS1', storageGroup: 'First Storage Group' };

it.each<readonly [Constraint, readonly Command[]]>([
  [{ kind: 'keepRunning', node: 'NODE2' }, [{ type: 'shutDownComputer', node: 'NODE2' }]],
  [{ kind: 'noNeedlessCalls' }, [{ type: 'callTechnician', fault: 'dns', target: { kind: 'cluster' } }]],
  [{ kind: 'keepCabling' }, [{ type: 'disconnectCable', port: 'NODE2/nic2' }]],
  [{ kind: 'keepLogs' }, [{ type: 'moveLogFiles', ...store, logs: 'all', destination: 'C:\\Old' }]],
  [
    { kind: 'keepAddress', resource: 'EVS1 IP Address', address: '10.1.0.40' },
    [
      offline,
      { type: 'setResourceProperties', resource: 'EVS1 IP Address', parameters: { address: '10.1.0.77' } },
    ],
  ],
  [
    { kind: 'noFailback', group: 'EVS1' },
    [
      {
        type: 'setGroupProperties',
        group: 'EVS1',
        preferredOwners: ['NODE1'],
        failback: { kind: 'immediate' },
      },
      { type: 'stopClusterService', node: 'NODE1' },
      { type: 'startClusterService', node: 'NODE1' },
    ],
  ],
])('breaking the constraint %o is one unsafe act', (constraint, commands) => {
  const steps = [
    { type: 'dismountStore', ...store, store: 'Public Folder Store (EVS1)' } as const,
    ...commands,
  ];
  expect(listRules(play(steps, levelWith({ constraints: [constraint] })))).toEqual(['constraint']);
  expect(listRules(play(steps, levelWith({ constraints: [] })))).toEqual([]);
});

describe('par', () => {
  it('covers one test and the move back, but not a third move', () => {
    expect(play([move('NODE2'), move('NODE1'), allowFailback]).report().medal).toBe('gold');
    const { medal, assessment } = play([move('NODE2'), move('NODE1'), move('NODE2'), allowFailback]).report();
    expect([medal, assessment?.downtime?.avoidable.map(({ seq }) => seq)]).toEqual(['silver', [3]]);
  });

  it('covers no test if the briefing forbids it', () => {
    const level = levelWith({ constraints: [{ kind: 'noInterruption', tests: false }] });
    expect(play([move('NODE2'), allowFailback], level).report().assessment?.unsafeActs).toMatchObject([
      { seq: 1 },
    ]);
  });

  it.each([
    [4, 'gold'],
    [14, 'silver'],
  ] as const)('gives an instructor’s outage its own allowance: %i minutes earn %s', (waited, medal) => {
    const session = createSession({ level: levelWith({ diagnosisMs: minutes(1) }), seed: 1 });
    session.submit(offline, 'instructor');
    session.advanceTo(minutes(waited));
    session.submit(online);
    session.advanceTo(minutes(waited + 4));
    session.submit(allowFailback);
    expect(session.report().medal).toBe(medal);
  });
});

it('does not undo a failback objective when a node is paused and resumed', () => {
  const session = createSession({ level: getBuiltInLevel('36-fifteen-minutes'), seed: 1 });
  runScript(session, session.level.reference, minutes(1));
  session.submit({ type: 'pauseNode', node: 'NODE2' });
  session.submit({ type: 'resumeNode', node: 'NODE2' });
  const { world } = session.frame();
  expect(world.goal.objectives[0]).toMatchObject({ id: 'work', metAt: 0, lapse: null });
});
