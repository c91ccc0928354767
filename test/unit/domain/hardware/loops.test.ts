import { describe, expect, it } from 'vitest';
import type { Command, DomainEvent, PortId } from '#domain';
import { hasStoragePath, serversOnLoop } from '#domain/selectors';
import { minutes, seconds } from '#kernel';
import { powerOnDevices, wiringCommands } from '../../../support/build-cluster.ts';
import { EngineHarness } from '../../../support/engine-harness.ts';
import { roomWithShelf } from '../../../support/shelf.ts';

const plug = (from: PortId, to: PortId, cableKind: 'fc' | 'power' = 'fc'): Command => ({
  type: 'connectCable',
  cableKind,
  from,
  to,
});
const place = (name: string, unit: number): Command => ({
  type: 'placeDevice',
  model: 'fc-hub-8',
  name,
  rack: 'A',
  unit,
});

/** Connects both nodes and the array to one hub and turns everything on. */
function loop(): EngineHarness {
  const run = new EngineHarness(roomWithShelf());
  for (const command of wiringCommands)
    if (command.type !== 'connectCable' || command.cableKind !== 'fc') run.do(command);
  run.do(place('HUB', 20));
  run.do(plug('HUB/psu1', 'PDU-A/out7', 'power'));
  for (const [index, end] of (['NODE1/hba1', 'NODE2/hba1', 'ARRAY1/a0'] as const).entries())
    run.do(plug(end, `HUB/${index + 1}`));
  powerOnDevices(run);
  run.wait(minutes(1));
  return run;
}

const deviceEvents = (run: EngineHarness, type: DomainEvent['type']) =>
  run.world.events.flatMap((event) =>
    event.type === type && 'device' in event.data ? [[event.at, event.data.device]] : [],
  );
const since = (run: EngineHarness, from: number, type: DomainEvent['type']) =>
  deviceEvents(run, type).filter(([at]) => Number(at) >= from);

describe('a Fibre Channel arbitrated loop (T-16)', () => {
  it('connects all servers on the hub to the array and does not support zoning', () => {
    const run = loop();
    expect(hasStoragePath(run.world, 'node:NODE1', 'disk:1')).toBe(true);
    expect(serversOnLoop(run.world, 'dev:ARRAY1')).toEqual(['dev:NODE1', 'dev:NODE2']);
    expect(run.try({ type: 'setZones', device: 'HUB', zones: [] })).toMatchObject({
      reason: 'device.noZones',
    });
  });

  it('reinitializes for three seconds when a device is connected or disconnected', () => {
    const run = loop();
    const { now } = run.world;
    run.do({ type: 'disconnectCable', port: 'NODE2/hba1' });
    expect(since(run, now, 'loop.initialising')).toEqual([[now, 'HUB']]);
    expect(run.world.entities.device['dev:HUB']?.silentUntil).toBe(now + seconds(3));
    expect(hasStoragePath(run.world, 'node:NODE1', 'disk:1')).toBe(true);
    run.wait(seconds(2));
    run.do(plug('NODE2/hba1', 'HUB/2'));
    run.wait(seconds(2));
    expect(since(run, now, 'loop.ready')).toEqual([]);
    run.wait(seconds(1));
    expect(since(run, now, 'loop.ready')).toEqual([[now + seconds(5), 'HUB']]);
    expect(run.world.entities.device['dev:HUB']).not.toHaveProperty('silentUntil');
  });

  it('spans two connected hubs', () => {
    const run = loop();
    run.do(place('TOO', 21));
    run.do(plug('TOO/psu1', 'PDU-A/out8', 'power'));
    run.do(plug('TOO/8', 'HUB/8'));
    run.do(plug('NODE1/hba2', 'TOO/1'));
    run.wait(minutes(1));
    const { now } = run.world;
    run.do({ type: 'disconnectCable', port: 'NODE2/hba1' });
    expect(since(run, now, 'loop.initialising')).toEqual([
      [now, 'HUB'],
      [now, 'TOO'],
    ]);
    expect(serversOnLoop(run.world, 'dev:ARRAY1')).toEqual(['dev:NODE1']);
  });

  it('stops initializing when its hub is removed', () => {
    const run = loop();
    const { now } = run.world;
    for (const port of ['HUB/1', 'HUB/2', 'HUB/3', 'HUB/psu1'] as const)
      run.do({ type: 'disconnectCable', port });
    run.do({ type: 'removeDevice', device: 'HUB' });
    run.wait(minutes(1));
    expect(since(run, now, 'loop.ready')).toEqual([]);
  });
});
