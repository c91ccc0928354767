import { describe, expect, it } from 'vitest';
import { advanceWorldTo, type DomainEventType, executeCommand, type World } from '#domain';
import { computerState, deviceOperatingStatus, runningJobs } from '#domain/selectors';
import { ms, queuePriorities } from '#kernel';
import { powerOnDevices, wiringCommands } from '../../../support/build-cluster.ts';
import { EngineHarness } from '../../../support/engine-harness.ts';
import { twoNodeRoom } from '../../../support/worlds.ts';

function room(): EngineHarness {
  const run = new EngineHarness(twoNodeRoom());
  for (const command of wiringCommands) run.do(command);
  powerOnDevices(run);
  return run;
}

const state = (world: World) => computerState(world, 'node:NODE1');
const eventsOfType = (run: EngineHarness, type: DomainEventType) =>
  run.world.events.filter((event) => event.type === type);

function hang(run: EngineHarness): void {
  const item = {
    at: run.world.now,
    lane: queuePriorities.injection,
    seq: run.world.seq,
    to: 'computer:node:NODE1',
    event: { type: 'HANG' },
    cause: { kind: 'start' },
  };
  run.world = advanceWorldTo(
    { ...run.world, seq: run.world.seq + 1, queue: [item, ...run.world.queue] },
    run.world.now,
  );
}

describe('a server', () => {
  it('boots when the power button is pressed, bringing its links up before Windows starts', () => {
    const run = new EngineHarness(twoNodeRoom());
    for (const command of wiringCommands) run.do(command);
    run.do({ type: 'pressPowerButton', device: 'NODE1' });
    expect(state(run.world)).toBe('starting');
    expect(deviceOperatingStatus(run.world, 'dev:NODE1')).toBe('starting');
    expect(run.try({ type: 'pressPowerButton', device: 'NODE1' })).toMatchObject({
      reason: 'node.notRunning',
    });
    run.wait(run.world.timing.bootMs - 1);
    expect(state(run.world)).toBe('starting');
    run.wait(1);
    expect(state(run.world)).toBe('running');
    expect(eventsOfType(run, 'link.up').map((event) => event.at)).not.toContain(run.world.now);
  });

  it('shuts down cleanly and turns off when the power button is pressed', () => {
    const run = room();
    expect(run.try({ type: 'pressPowerButton', device: 'NODE1' })).toMatchObject({
      ok: true,
      simSeconds: 75,
    });
    expect(state(run.world)).toBe('shuttingDown');
    run.wait(run.world.timing.shutdownMs);
    expect(state(run.world)).toBe('off');
    expect(deviceOperatingStatus(run.world, 'dev:NODE1')).toBe('off');
    expect(eventsOfType(run, 'computer.shutDown')).toHaveLength(1);
    expect(eventsOfType(run, 'computer.died')).toHaveLength(0);
  });

  it('survives losing one power feed but not both, and stays off when power returns', () => {
    const run = room();
    run.do({ type: 'disconnectCable', port: 'NODE1/psu1' });
    expect(state(run.world)).toBe('running');
    run.do({ type: 'disconnectCable', port: 'NODE1/psu2' });
    expect(state(run.world)).toBe('off');
    expect(deviceOperatingStatus(run.world, 'dev:NODE1')).toBe('noPower');
    expect(eventsOfType(run, 'computer.died')).toHaveLength(1);
    run.do({ type: 'connectCable', cableKind: 'power', from: 'NODE1/psu1', to: 'PDU-A/out3' });
    run.wait(600_000);
    expect(deviceOperatingStatus(run.world, 'dev:NODE1')).toBe('off');
    run.do({ type: 'pressPowerButton', device: 'NODE1' });
    run.wait(run.world.timing.bootMs);
    expect(eventsOfType(run, 'computer.started').at(-1)?.data).toEqual({
      node: 'NODE1',
      unexpectedShutdown: true,
    });
  });

  it('stays hung until the power button is held', () => {
    const run = room();
    hang(run);
    expect(deviceOperatingStatus(run.world, 'dev:NODE1')).toBe('hung');
    expect(run.try({ type: 'pressPowerButton', device: 'NODE1' })).toMatchObject({
      reason: 'device.hung',
    });
    expect(run.try({ type: 'shutDownComputer', node: 'NODE1' })).toMatchObject({ reason: 'node.notRunning' });
    run.do({ type: 'holdPowerButton', device: 'NODE1' });
    expect(state(run.world)).toBe('off');
    run.do({ type: 'pressPowerButton', device: 'NODE1' });
    run.wait(run.world.timing.bootMs);
    expect(state(run.world)).toBe('running');
  });

  it('restarts without powering off', () => {
    const run = room();
    run.do({ type: 'restartComputer', node: 'NODE1' });
    run.wait(run.world.timing.shutdownMs);
    expect(state(run.world)).toBe('starting');
    run.wait(run.world.timing.bootMs);
    expect(state(run.world)).toBe('running');
    expect(eventsOfType(run, 'device.poweredOff')).toHaveLength(0);
  });

  it('fails its running jobs when it loses power', () => {
    const run = room();
    run.do({ type: 'initialiseDisk', node: 'NODE1', disk: 1 });
    run.do({ type: 'formatVolume', node: 'NODE1', disk: 1, fileSystem: 'NTFS', label: '', letter: 'Q' });
    const node = run.world.entities.node['node:NODE1'];
    expect(node && runningJobs(run.world, node)).toHaveLength(1);
    expect(run.try({ type: 'shutDownComputer', node: 'NODE9' })).toMatchObject({ reason: 'node.unknown' });
    run.do({ type: 'holdPowerButton', device: 'NODE1' });
    expect(node && runningJobs(run.world, node)).toHaveLength(0);
    run.wait(600_000);
    expect(eventsOfType(run, 'job.failed')).toHaveLength(1);
    expect(run.world.entities.disk['disk:1']?.volume).toBeNull();
  });

  it('warns before a shutdown that would interrupt a job', () => {
    const run = room();
    run.do({ type: 'initialiseDisk', node: 'NODE1', disk: 1 });
    run.do({ type: 'formatVolume', node: 'NODE1', disk: 1, fileSystem: 'NTFS', label: '', letter: 'Q' });
    const envelope = {
      seq: 99,
      at: ms(run.world.now),
      actor: 'script',
      command: { type: 'shutDownComputer', node: 'NODE1' },
    } as const;
    const { verdict } = executeCommand(run.world, envelope);
    expect(verdict).toMatchObject({ ok: true, warnings: [{ reason: 'job.running' }] });
  });
});
