import { describe, expect, it } from 'vitest';
import { type Command, listIntroducedWeaknesses } from '#domain';
import { isWrappingUp, listUndoneObjectiveIds } from '#domain/selectors';
import { type Actor, minutes, ms } from '#kernel';
import type { CompiledLevel } from '#levels';
import { closeOpenIncident, createSession, findMistakes, isWorkUnfinished, type Session } from '#session';
import { getBuiltInLevel } from '../../levels/support.ts';

const base = getBuiltInLevel('02-two-of-everything');
const finish: Command = {
  type: 'setGroupProperties',
  group: 'Cluster Group',
  preferredOwners: ['NODE1'],
  failback: { kind: 'window', from: 2, to: 4 },
};
const pause: Command = { type: 'pauseNode', node: 'NODE2' };
const store = 'Exchange Information Store Instance - (EVS1)';

/** A running cluster without faults, whose only objective is one command away. */
function levelWith(setup: Partial<CompiledLevel['setup']> = {}, solution = [finish]): CompiledLevel {
  const objectives = [
    { id: 'policy', predicate: { kind: 'failbackAllowed', group: 'Cluster Group' }, after: [] },
  ] as const;
  const reference = solution.map((command) => ({
    name: '',
    waitMs: 0,
    patienceMs: 0,
    untilObjective: null,
    command,
  }));
  return { ...base, reference, setup: { ...base.setup, faults: [], objectives, ...setup } };
}

const defaultLevel = levelWith();

function act(session: Session, commands: readonly Command[], actor: Actor = 'trainee:1'): Session {
  for (const command of commands) {
    expect(session.submit(command, actor), command.type).toMatchObject({ ok: true });
    session.advanceTo(ms(session.frame().world.now + minutes(3)));
  }
  return session;
}

const play = (commands: readonly Command[], level = defaultLevel) =>
  act(createSession({ level, seed: 1 }), commands);
const listNames = (session: Session) =>
  listIntroducedWeaknesses(session.frame().world).map(({ weakness, subject }) => `${weakness} ${subject}`);

describe('a weakness that the trainee leaves', () => {
  it('opens a wrap-up, limits the medal and is reported with its command', () => {
    const session = play([pause, finish]);
    expect([isWrappingUp(session.frame().world), isWorkUnfinished(session)]).toEqual([true, true]);
    closeOpenIncident(session);
    const weakness = { weakness: 'nodePaused', subject: 'NODE2' };
    expect(session.report()).toMatchObject({
      medal: 'silver',
      assessment: { weaknesses: [{ ...weakness, seq: 1 }] },
    });
    expect(findMistakes(session)).toMatchObject([{ command: pause, weaknesses: [weakness] }]);
  });

  it('no longer counts once it is fixed, which ends the level', () => {
    expect(play([pause, finish, { type: 'resumeNode', node: 'NODE2' }]).report().medal).toBe('gold');
  });

  it('counts even if it appears only after the last objective is met', () => {
    const session = createSession({ level: defaultLevel, seed: 1 });
    session.submit({ type: 'shutDownComputer', node: 'NODE2' });
    act(session, [finish]);
    expect([session.report().outcome, ...listNames(session)]).toEqual(['running', 'nodeOff NODE2']);
  });

  it.each<[string, Command[]]>([
    ['singlePath NODE2', [{ type: 'setLunMask', disk: 2, nodes: ['NODE1'] }]],
    [
      'networkDown Private',
      [
        { type: 'disconnectCable', port: 'NODE2/nic1' },
        { type: 'disconnectCable', port: 'NODE2/nic2' },
        { type: 'connectCable', cableKind: 'crossover', from: 'NODE2/nic1', to: 'NODE1/nic2' },
        { type: 'connectCable', cableKind: 'lan', from: 'NODE2/nic2', to: 'LAN-SW1/9' },
      ],
    ],
  ])('includes %s if a fault keeps the node down meanwhile', (name, commands) => {
    const fault: Command = { type: 'injectFault', fault: 'power', target: { kind: 'node', node: 'NODE2' } };
    const twoPaths = levelWith({
      ...getBuiltInLevel('50-webmail-tickets').setup,
      faults: [],
      causes: [],
      objectives: defaultLevel.setup.objectives,
    });
    expect(listNames(act(act(play([], twoPaths), [fault], 'instructor'), commands))).toContain(name);
  });

  it('includes an eviction, which removes the weaknesses of the node', () => {
    const commands: readonly Command[] = [
      { type: 'stopClusterService', node: 'NODE2' },
      { type: 'evictNode', node: 'NODE2' },
    ];
    expect(listNames(play(commands))).toEqual(['nodeEvicted NODE2']);
  });
});

describe('a weakness does not count', () => {
  it('if it was there at the start, even after its object is renamed', () => {
    const session = createSession({ level: getBuiltInLevel('16-pairs'), seed: 1 });
    const { inherited = [] } = session.frame().world.goal.handover ?? {};
    expect(inherited).toContainEqual({ weakness: 'noAntiAffinity', subject: 'EVS1' });
    expect(listNames(act(session, [{ type: 'renameGroup', group: 'EVS1', name: 'Mail' }]))).toEqual([]);
  });

  it('if a fault caused it, even if a repair changes its form', () => {
    const session = play([]);
    act(
      session,
      [{ type: 'injectFault', fault: 'hang', target: { kind: 'node', node: 'NODE2' } }],
      'instructor',
    );
    expect(listNames(act(session, [{ type: 'holdPowerButton', device: 'NODE2' }]))).toEqual([]);
    act(session, [
      { type: 'pressPowerButton', device: 'NODE2' },
      { type: 'shutDownComputer', node: 'NODE2' },
    ]);
    expect(listNames(session)).toEqual(['nodeOff NODE2']);
  });

  it('if it is accepted practice (A-36)', () => {
    const spareGroup = (resource: string) =>
      listNames(play([{ type: 'setResourceProperties', resource, restartAction: 'restart' }]));
    expect(spareGroup('Exchange MS Search Instance - (EVS1)')).toEqual([]);
    expect(spareGroup(store)).toEqual([`groupUnaffected ${store}`]);
  });

  it('if the reference solution leaves one like it', () => {
    const session = play([pause, finish], levelWith({}, [{ ...pause, node: 'NODE1' }, finish]));
    expect(isWorkUnfinished(session)).toBe(false);
    closeOpenIncident(session);
    expect(session.report().medal).toBe('gold');
  });

  it('if the level allows it, and the level then needs no wrap-up', () => {
    expect(play([pause, finish], levelWith({ allowedWeaknesses: ['nodePaused'] })).report().medal).toBe(
      'gold',
    );
  });
});

it('counts Kerberos that the trainee turns off on a virtual server that they built', () => {
  const level = getBuiltInLevel('04-first-virtual-server');
  const commands = level.reference.map(({ command }) => command);
  const built = commands.slice(0, commands.findLastIndex(({ type }) => type === 'createResource') + 1);
  const resource = 'EVS1 Network Name';
  const session = play(
    [
      ...built,
      { type: 'offlineResource', resource },
      { type: 'setResourceProperties', resource, parameters: { requireKerberos: false } },
    ],
    level,
  );
  expect(listNames(session)).toContain(`kerberosOff ${resource}`);
});

describe('damage just before the fault of level 00', () => {
  /** Restores redundancy, does the damage, and waits until NODE1 has failed and the wrap-up has opened. */
  function damage(command: Command): Session {
    const session = createSession({ level: getBuiltInLevel('00-first-five-minutes'), seed: 1 });
    for (const step of session.level.reference) session.submit(step.command);
    while (session.frame().world.goal.objectives[0]?.metAt === null)
      session.advanceTo(session.nextEventAt() ?? expect.fail());
    act(session, [command]).advanceTo(minutes(10));
    expect(isWrappingUp(session.frame().world)).toBe(true);
    return session;
  }

  it('earns gold once it is repaired, although the fault still prevents redundancy', () => {
    const session = damage({ type: 'disconnectCable', port: 'NODE2/hba2' });
    expect(listUndoneObjectiveIds(session.frame().world)).toHaveLength(1);
    session.submit({ type: 'connectCable', cableKind: 'fc', from: 'NODE2/hba2', to: 'ARRAY1/b1' });
    expect(session.report()).toMatchObject({ outcome: 'won', medal: 'gold' });
  });

  it('still counts a paused node after the node has failed', () => {
    expect(listNames(damage({ type: 'pauseNode', node: 'NODE1' }))).toEqual(['nodePaused NODE1']);
  });
});

it('keeps redundancy undone through a fault if the trainee brings back a weakness from the start', () => {
  const session = createSession({ level: base, seed: 1 });
  const commands: readonly Command[] = [
    ...base.reference.map(({ command }) => command),
    { type: 'disconnectCable', port: 'NODE1/psu1' },
    { type: 'connectCable', cableKind: 'power', from: 'NODE1/psu1', to: 'UPS-A/out6' },
  ];
  for (const command of commands) expect(session.submit(command)).toMatchObject({ ok: true });
  session.advanceTo(minutes(180));
  expect(session.report()).toMatchObject({ outcome: 'won', medal: 'silver' });
});
