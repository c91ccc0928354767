import { describe, expect, it } from 'vitest';
import type { World } from '#domain';
import { listWindowsEvents } from '#domain/selectors';
import { minutes } from '#kernel';
import {
  buildCluster,
  powerOnDevices,
  prepareWindows,
  wiringCommands,
} from '../../../support/build-cluster.ts';
import { EngineHarness } from '../../../support/engine-harness.ts';
import { twoNodeRoom } from '../../../support/worlds.ts';

function room(): EngineHarness {
  const run = new EngineHarness(twoNodeRoom());
  for (const command of wiringCommands) run.do(command);
  powerOnDevices(run);
  return run;
}

const ids = (world: World, node: string) => listWindowsEvents(world, node).map((event) => event.eventId);

describe('Event Viewer', () => {
  it('starts with the Windows startup event and is empty for an unknown computer', () => {
    const { world } = room();
    expect(ids(world, 'NODE1')).toEqual([6005]);
    expect(listWindowsEvents(world, 'NODE9')).toEqual([]);
  });

  it('logs link changes by connection name, only on the affected computer (V-62)', () => {
    const run = room();
    prepareWindows(run);
    run.do({ type: 'disconnectCable', port: 'NODE1/nic1' });
    run.do({ type: 'connectCable', cableKind: 'lan', from: 'NODE1/nic1', to: 'LAN-SW1/5' });
    const linkEvents = listWindowsEvents(run.world, 'NODE1').slice(-2);
    expect(linkEvents.map((event) => [event.eventId, event.source, event.params.connection])).toEqual([
      [4202, 'Tcpip', 'Public'],
      [4201, 'Tcpip', 'Public'],
    ]);
    expect(ids(run.world, 'NODE2')).toEqual([6005]);
  });

  it('logs nothing while Windows is down and reports the unexpected shutdown at the next boot (V-58)', () => {
    const run = room();
    run.do({ type: 'holdPowerButton', device: 'NODE1' });
    expect(ids(run.world, 'NODE1')).toEqual([6005]); // Windows was not running to log the link loss
    expect(ids(run.world, 'NODE2')).toEqual([6005, 4202]); // the crossover's other end
    run.do({ type: 'pressPowerButton', device: 'NODE1' });
    run.wait(minutes(3));
    expect(ids(run.world, 'NODE1')).toEqual([6005, 6005, 6008]);
    run.do({ type: 'restartComputer', node: 'NODE1' });
    run.wait(minutes(5));
    expect(ids(run.world, 'NODE1').slice(3)).toEqual([6006, 6005]);
  });

  it('logs cluster events in chronological order with unique IDs', () => {
    const run = room();
    prepareWindows(run);
    buildCluster(run);
    run.do({ type: 'holdPowerButton', device: 'NODE1' });
    run.wait(minutes(2));
    const survivor = listWindowsEvents(run.world, 'NODE2');
    expect(survivor.map((event) => event.eventId)).toEqual(
      expect.arrayContaining([1062, 1123, 1135, 1200, 1201]),
    );
    expect(new Set(survivor.map((event) => event.id)).size).toBe(survivor.length);
    expect(survivor.map((event) => event.at)).toEqual(
      survivor.map((event) => event.at).toSorted((a, b) => a - b),
    );
    const failedAt = run.world.events.find((event) => event.type === 'computer.died')?.at ?? 0;
    expect(listWindowsEvents(run.world, 'NODE1').every((event) => event.at < failedAt)).toBe(true);
  });
});
