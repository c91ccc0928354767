import { describe, expect, it } from 'vitest';
import type { Command, CommandOf } from '#domain';
import { isRunningAsClusterMember, listWork, rows } from '#domain/selectors';
import { ms } from '#kernel';
import { type Advice, createSession, getNextStep, type HelpPlan, type Session } from '#session';
import { getBuiltInLevel, getFirstLevel } from '../../levels/support.ts';
import { findSeedWithVariant } from '../../support/cases.ts';
import { listHelpCommands } from '../../support/coached-run.ts';

const zero = getBuiltInLevel('00-first-five-minutes');
const seconds = (count: number) => ms(count * 1000);
const suggestion = (session: Session): Command | string => {
  const { step } = getNextStep(session);
  return step.kind === 'act' ? step.command : step.kind;
};

/** Submits each suggested command, and advances time when there is none. */
function follow(
  session: Session,
  untilMs: number,
  change: (command: Command) => Command = (command) => command,
  untilObjective?: string,
): readonly string[] {
  const submitted: string[] = [];
  let previous: HelpPlan | null = null;
  const isMet = () =>
    session.frame().world.goal.objectives.some(({ id, metAt }) => id === untilObjective && metAt !== null);
  while (session.frame().world.now < untilMs && !isMet()) {
    const { step, plan }: Advice = getNextStep(session, { previous });
    previous = plan;
    if (step.kind !== 'act' && step.kind !== 'wait') break;
    if (step.kind === 'act') {
      if (step.purpose.kind !== 'close') submitted.push(step.command.type);
      expect(session.submit(change(step.command))).toMatchObject({ ok: true });
    } else session.advanceTo(ms(session.frame().world.now + 5000));
  }
  return submitted;
}

describe("Help's next step", () => {
  it('completes level 00 with gold', () => {
    const session = createSession({ level: zero, seed: 4 });
    expect(follow(session, zero.setup.deadlineMs)).toEqual(['connectCable', 'pressPowerButton']);
    expect(session.report()).toMatchObject({ outcome: 'won', medal: 'gold' });
    expect(suggestion(session)).toBe('none');
  });

  it('identifies the public network by address when connections are not renamed', () => {
    const level = getFirstLevel();
    const session = createSession({ level, seed: 4 });
    const asInTheDialog = (command: Command): Command =>
      command.type === 'configureConnection'
        ? { ...command, name: `Connection ${command.adapter}` }
        : command;
    const submitted = follow(session, level.setup.deadlineMs, asInTheDialog);
    expect(submitted.filter((type) => type === 'createResource')).toHaveLength(4);
    expect(session.report()).toMatchObject({ outcome: 'won', medal: 'gold' });
  });

  it.each([
    ['node2-active', ['installExchangeServicePack']],
    ['node1-updated', []],
  ])('rolls out the service pack with gold in the %s variant of level 46', (variant, firstNode) => {
    const level = getBuiltInLevel('46-roll-out-service-pack');
    const session = createSession({ level, seed: findSeedWithVariant(level, variant) });
    expect(follow(session, level.setup.deadlineMs)).toEqual([
      'connectCable',
      'backUpStores',
      ...firstNode,
      'offlineGroup',
      'moveGroup',
      'upgradeVirtualServer',
      'onlineGroup',
      'installExchangeServicePack',
      'moveGroup',
      'backUpStores',
    ]);
    expect(session.report()).toMatchObject({ outcome: 'won', medal: 'gold' });
  });

  it('starts the second server only after the cluster exists', () => {
    const level = getFirstLevel();
    const session = createSession({ level, seed: 4 });
    const submitted = follow(session, 10 * 60_000);
    expect(submitted.indexOf('createCluster')).toBeGreaterThan(submitted.indexOf('pressPowerButton'));
    expect(submitted.indexOf('createCluster')).toBeLessThan(submitted.lastIndexOf('pressPowerButton'));
  });

  it('accepts steps completed in a different order or on a different port', () => {
    const session = createSession({ level: zero, seed: 4 });
    session.submit({ type: 'pressPowerButton', device: 'NODE2' });
    expect(suggestion(session)).toMatchObject({ type: 'connectCable' });
    session.submit({ type: 'connectCable', cableKind: 'lan', from: 'LAN-SW1/9', to: 'NODE2/nic1' });
    expect(suggestion(session)).toBe('wait');
    session.advanceTo(seconds(20));
    const isUp = () =>
      rows(session.frame().world, 'node').every(({ id }) =>
        isRunningAsClusterMember(session.frame().world, id),
      );
    while (!isUp()) {
      expect(listWork(session.frame().world)).toContainEqual(expect.objectContaining({ name: 'NODE2' }));
      session.advanceTo(ms(session.frame().world.now + 1000));
    }
  });

  it("suggests a free port when the solution's port is in use", () => {
    const session = createSession({ level: zero, seed: 4 });
    session.submit({ type: 'connectCable', cableKind: 'lan', from: 'DC1/nic2', to: 'LAN-SW1/3' });
    expect(suggestion(session)).toMatchObject({ from: 'NODE2/nic1', to: 'LAN-SW1/4' });
  });

  it.each([
    ['00-first-five-minutes', [['crossover', 'NODE2/nic1', 'DC1/nic2']]],
    [
      '51-cable-the-cluster',
      [
        ['power', 'NODE1/psu1', 'PDU-A/out1'],
        ['power', 'NODE1/psu2', 'PDU-A/out2'],
      ],
    ],
    ['51-cable-the-cluster', [['crossover', 'NODE1/nic1', 'DC1/nic2']]],
  ] as const)('corrects a cable to the wrong device in %s (%#)', (id, cables) => {
    const level = getBuiltInLevel(id);
    const session = createSession({ level, seed: 4 });
    for (const [cableKind, from, to] of cables)
      expect(session.submit({ type: 'connectCable', cableKind, from, to })).toMatchObject({ ok: true });
    expect(follow(session, level.setup.deadlineMs).slice(0, 3)).toContain('disconnectCable');
    expect(session.report()).toMatchObject({ outcome: 'won', medal: 'gold' });
  });

  it('has a cable moved back that was in place at the start', () => {
    const session = createSession({ level: getBuiltInLevel('52-prepare-the-nodes'), seed: 4 });
    session.submit({ type: 'disconnectCable', port: 'NODE2/nic2' });
    session.submit({ type: 'connectCable', cableKind: 'lan', from: 'NODE1/nic2', to: 'LAN-SW1/9' });
    expect(listHelpCommands(session)).toContainEqual(expect.objectContaining({ cableKind: 'crossover' }));
    expect(session.report().outcome).toBe('won');
  });

  it('restores service with a cord before it waits for a technician', () => {
    const session = createSession({ level: getBuiltInLevel('02-two-of-everything'), seed: 1 });
    session.advanceTo(seconds(95 * 60));
    const types = listHelpCommands(session).map(({ type }) => type);
    expect(types.indexOf('connectCable')).toBeLessThan(types.indexOf('callTechnician'));
  });

  it.each([false, true])(
    'reverts a dynamic disk before the cluster is created (formatted: %s)',
    (isFormatted) => {
      const session = createSession({ level: getBuiltInLevel('53-create-the-cluster'), seed: 4 });
      const disk = { node: 'NODE1', disk: 2 };
      session.submit({ type: 'shutDownComputer', node: 'NODE2' });
      session.advanceTo(seconds(120));
      session.submit({ type: 'initialiseDisk', ...disk });
      session.submit({ type: 'convertDisk', ...disk, to: 'dynamic' });
      if (isFormatted)
        session.submit({ type: 'formatVolume', ...disk, fileSystem: 'NTFS', label: 'Exchange', letter: 'S' });
      session.advanceTo(seconds(600));
      expect(listHelpCommands(session)).toContainEqual({ type: 'convertDisk', ...disk, to: 'basic' });
      expect(session.report().medal).toBe('gold');
      expect(rows(session.frame().world, 'resource').map(({ name }) => name)).toContain('Disk S:');
    },
  );

  it('has the wrong node turned on again while it is still shutting down', () => {
    const session = createSession({ level: getBuiltInLevel('53-create-the-cluster'), seed: 4 });
    follow(session, session.level.setup.deadlineMs, (command) => command, 'second-node');
    session.submit({ type: 'shutDownComputer', node: 'NODE2' });
    expect(suggestion(session)).toBe('wait');
    expect(listHelpCommands(session)[0]).toEqual({ type: 'pressPowerButton', device: 'NODE2' });
  });

  it('corrects the one setting that a step got wrong', () => {
    const session = createSession({ level: getBuiltInLevel('52-prepare-the-nodes'), seed: 4 });
    const submitted = follow(session, seconds(10), (command) =>
      command.type === 'createUser' ? { ...command, passwordNeverExpires: false } : command,
    );
    expect(submitted[submitted.indexOf('createUser') + 1]).toBe('setUserProperties');
  });

  it('repeats a step that was completed with a value that differs from the plan', () => {
    const session = createSession({ level: getBuiltInLevel('52-prepare-the-nodes'), seed: 4 });
    const first = session.level.reference[0]?.command as CommandOf<'configureConnection'>;
    session.submit({ ...first, mask: '255.255.255.0' });
    expect(suggestion(session)).toEqual(first);
  });
});
