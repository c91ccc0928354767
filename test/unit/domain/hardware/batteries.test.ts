import { describe, expect, it } from 'vitest';
import { migrateWorld, type PortId, type World } from '#domain';
import { hasPower, listLiveFeedsForDevice } from '#domain/selectors';
import { hours, minutes } from '#kernel';
import { EngineHarness } from '../../../support/engine-harness.ts';
import { roomWithShelf } from '../../../support/shelf.ts';

const plug = (run: EngineHarness, from: PortId, to: PortId) =>
  run.do({ type: 'connectCable', cableKind: 'power', from, to });
const unplug = (run: EngineHarness, port: PortId) => run.do({ type: 'disconnectCable', port });
const deviceFault = (type: 'injectFault' | 'healFault', device: string) =>
  ({ type, fault: 'switch', target: { kind: 'device', device } }) as const;
const isNodePowered = ({ world }: EngineHarness) => hasPower(world, 'dev:NODE1');
const upsEvents = ({ world }: EngineHarness) =>
  world.events.flatMap(({ type }) => (type.startsWith('ups.') ? type : []));

/** A room with two feeds, two UPSs and a PDU. The only new cable connects UPS1 to NODE1. */
function createRoom(): EngineHarness {
  const run = new EngineHarness(roomWithShelf());
  const parts = [
    ['building-feed', 'FEED1', 20],
    ['building-feed', 'FEED2', 21],
    ['pdu-12', 'PDU1', 22],
    ['ups-small', 'UPS1', 25],
    ['ups-small', 'UPS2', 27],
  ] as const;
  for (const [model, name, unit] of parts) run.do({ type: 'placeDevice', model, name, rack: 'A', unit });
  plug(run, 'UPS1/out1', 'NODE1/psu1');
  return run;
}

function createFedRoom(): EngineHarness {
  const run = createRoom();
  plug(run, 'FEED1/out1', 'UPS1/psu1');
  return run;
}

function expectRuntime(run: EngineHarness, runtimeMs: number): void {
  run.wait(runtimeMs - 1);
  expect(isNodePowered(run)).toBe(true);
  run.wait(1);
  expect(isNodePowered(run)).toBe(false);
}

describe('a UPS with an inlet', () => {
  it('supplies nothing until it has had input power', () => {
    expect(isNodePowered(createRoom())).toBe(false);
    expect(isNodePowered(createFedRoom())).toBe(true);
  });

  it('bridges a failed feed for its runtime, and recovers with the feed', () => {
    const run = createFedRoom();
    run.do(deviceFault('injectFault', 'FEED1'));
    expect(run.world.queue.filter(({ to }) => to === 'ups:dev:UPS1')).toHaveLength(1);
    expectRuntime(run, minutes(10));
    run.do(deviceFault('healFault', 'FEED1'));
    expect(isNodePowered(run)).toBe(true);
    expect(upsEvents(run)).toEqual(['ups.onBattery', 'ups.depleted', 'ups.powerRestored']);
  });

  it.each([
    ['one minute of runtime in six', minutes(6), minutes(7)],
    ['no further than its capacity', hours(5), minutes(10)],
  ])('recharges %s', (_, chargingMs, runtimeMs) => {
    const run = createFedRoom();
    unplug(run, 'UPS1/psu1');
    run.wait(minutes(4));
    plug(run, 'FEED1/out1', 'UPS1/psu1');
    run.wait(chargingMs);
    unplug(run, 'UPS1/psu1');
    expectRuntime(run, runtimeMs);
  });

  it('stops supplying power immediately when it fails', () => {
    const run = createFedRoom();
    run.do(deviceFault('injectFault', 'UPS1'));
    expect(isNodePowered(run)).toBe(false);
  });

  it('adds its runtime to that of the UPS that supplies it', () => {
    const run = createRoom();
    plug(run, 'FEED1/out1', 'UPS2/psu1');
    plug(run, 'UPS2/out1', 'UPS1/psu1');
    unplug(run, 'UPS2/psu1');
    expectRuntime(run, minutes(20));
  });

  it.each([['PDU1'], ['UPS2']] as const)('cannot charge itself through %s', (other) => {
    const run = createFedRoom();
    plug(run, 'UPS1/out2', `${other}/psu1`);
    unplug(run, 'UPS1/psu1');
    plug(run, `${other}/out1`, 'UPS1/psu1');
    expectRuntime(run, minutes(10));
  });

  it('can be returned to the shelf while it is on battery', () => {
    const run = createFedRoom();
    unplug(run, 'UPS1/psu1');
    unplug(run, 'UPS1/out1');
    run.do({ type: 'removeDevice', device: 'UPS1' });
    run.wait(hours(1));
    expect(upsEvents(run)).toEqual(['ups.onBattery']);
  });
});

describe('building feeds', () => {
  it('count once, however many strips they supply, and a battery does not count', () => {
    const run = createFedRoom();
    plug(run, 'PDU1/out1', 'NODE1/psu2');
    plug(run, 'FEED1/out2', 'PDU1/psu1');
    expect(listLiveFeedsForDevice(run.world, 'dev:NODE1')).toEqual(['dev:FEED1']);
    unplug(run, 'PDU1/psu1');
    plug(run, 'FEED2/out1', 'PDU1/psu1');
    expect(listLiveFeedsForDevice(run.world, 'dev:NODE1')).toEqual(['dev:FEED1', 'dev:FEED2']);
    unplug(run, 'UPS1/psu1');
    expect(listLiveFeedsForDevice(run.world, 'dev:NODE1')).toEqual(['dev:FEED2']);
  });
});

it('a UPS from rules version 12 keeps the time at which its battery runs out, in a single timer', () => {
  const run = createFedRoom();
  unplug(run, 'UPS1/psu1');
  run.wait(minutes(4));
  const { charts, queue } = run.world;
  const timer = { to: 'batteries', timerId: 'dev:UPS1', event: { type: 'DEPLETED', device: 'dev:UPS1' } };
  const old = {
    ...run.world,
    charts: Object.fromEntries(Object.entries(charts).filter(([, { machine }]) => machine !== 'ups')),
    queue: queue.map((item) => (item.to === 'ups:dev:UPS1' ? { ...item, ...timer } : item)),
  };
  const listTimers = (world: World) => world.queue.map(({ at, to }) => `${at} ${to}`).toSorted();
  const expected = listTimers(run.world);
  run.world = migrateWorld(old, 12) ?? expect.fail();
  // Nothing would cancel a leftover timer when power returns.
  expect(listTimers(run.world)).toEqual(expected);
  expectRuntime(run, minutes(6));
  expect(upsEvents(run)).toEqual(['ups.onBattery', 'ups.depleted']);
});
