import { describe, expect, it } from 'vitest';
import { createWorld, deviceId, type World } from '#domain';
import { minutes, ms } from '#kernel';
import {
  buildRackViewModel,
  type DeviceView,
  getDeviceAnchors,
  getDeviceDrawingKey,
  hitTestLoosePlugs,
  LOOSE_PLUG,
  layoutRoom,
  listActiveLeds,
  routeCables,
} from '#rack/model';
import { createSession } from '#session';
import { createTemplateSession } from '../../../src/app/sandbox/templates/template-level.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { EngineHarness } from '../../support/engine-harness.ts';
import { roomWithShelf } from '../../support/shelf.ts';
import { breakPort, changeDevice, twoNodeRoom } from '../../support/worlds.ts';

const fresh = (): World => createWorld(twoNodeRoom(), 7);

function getDeviceView(world: World, name: string): DeviceView {
  const device = buildRackViewModel(world).devices.find((each) => each.name === name);
  if (device === undefined) throw new Error(`no ${name}`);
  return device;
}

describe('rack room view model', () => {
  it('shows a frozen server as running unless the level shows internals', () => {
    const session = createSession({ level: getBuiltInLevel('35-one-after-the-other'), seed: 5 });
    session.advanceTo(ms(minutes(5)));
    const plate = (showsInternals: boolean) =>
      buildRackViewModel(session.frame().world, new Map(), showsInternals).devices.find(
        ({ name }) => name === 'NODE1',
      );
    expect(plate(true)).toMatchObject({ status: 'hung', led: 'fault' });
    expect(plate(false)).toMatchObject({ status: 'on', led: 'good' });
  });

  it("reports each device's status and LED state", () => {
    const world = fresh();
    expect(getDeviceView(world, 'LAN-SW1')).toMatchObject({ status: 'on', led: 'good', powered: true });
    expect(getDeviceView(world, 'NODE1')).toMatchObject({
      status: 'noPower',
      led: 'fault',
      powered: false,
      hasConsole: true,
    });
    expect(getDeviceView(world, 'UPS-A').power?.watts).toBeGreaterThan(0);
    expect(getDeviceView(changeDevice(world, deviceId('LAN-SW1'), { broken: true }), 'LAN-SW1').status).toBe(
      'fault',
    );
  });

  it('reports connected, empty and failed ports', () => {
    const ports = new Map(getDeviceView(fresh(), 'LAN-SW1').ports.map((port) => [port.key, port]));
    expect(ports.get('1')).toMatchObject({ link: 'up', label: '1', portKind: 'rj45' });
    expect(ports.get('2')).toMatchObject({ link: 'empty', cable: null });
    const broken = getDeviceView(breakPort(fresh(), 'LAN-SW1/1'), 'LAN-SW1').ports.find(
      (port) => port.key === '1',
    );
    expect(broken).toMatchObject({ broken: true, link: 'down' });
  });

  it('provides a socket for every port and a route for every cable', () => {
    const model = buildRackViewModel(fresh());
    const layout = layoutRoom(model, 'rear');
    expect(layout.ports.size).toBe(model.devices.flatMap((device) => device.ports).length);
    expect(routeCables(model, layout)).toHaveLength(model.cables.length);
  });

  it('makes the racks tall enough for the topmost device', () => {
    const model = buildRackViewModel(fresh());
    const tops = model.devices.map((device) => device.unit + device.heightUnits - 1);
    expect(new Set(model.racks.map((rack) => rack.units))).toEqual(new Set([Math.max(8, ...tops)]));
  });

  it('shows installed cards and SCSI controller settings (T-15)', () => {
    const run = new EngineHarness(roomWithShelf());
    run.do({ type: 'placeDevice', model: 'server-2u-pci', name: 'NEW', rack: 'A', unit: 16 });
    const bare = getDeviceView(run.world, 'NEW');
    expect(bare.slots).toEqual(['', '', '']);
    expect(getDeviceDrawingKey(bare)).toBe('server-2u-pci');
    for (const [slot, card] of [
      [1, 'network'],
      [2, 'scsi'],
      [3, 'hba'],
    ] as const)
      run.do({ type: 'fitCard', device: 'NEW', slot, card });
    const label = () => getDeviceView(run.world, 'NEW').ports.find(({ key }) => key === 'scsi1')?.label;
    expect(label()).toBe('SCSI1 ID7 ▮');
    run.do({ type: 'setScsiId', port: 'NEW/scsi1', id: 6 });
    run.do({ type: 'setTermination', port: 'NEW/scsi1', terminated: false });
    expect(label()).toBe('SCSI1 ID6');
    const full = getDeviceView(run.world, 'NEW');
    const drawn = getDeviceAnchors(full, 'rear');
    expect(Object.keys(drawn.ports)).toEqual(expect.arrayContaining(full.ports.map(({ key }) => key)));
    for (const { x, width } of Object.values(drawn.ports)) expect(x + width).toBeLessThan(382);
    expect(buildRackViewModel(run.world).racks).toEqual([{ id: 'A', units: 30 }]);
  });

  it('lets a pulled cable hang from its other end, where its plug can be picked up', () => {
    const run = new EngineHarness(twoNodeRoom());
    run.do({ type: 'connectCable', cableKind: 'power', from: 'NODE1/psu1', to: 'PDU-A/out2' });
    run.do({ type: 'disconnectCable', port: 'PDU-A/out2' });
    const model = buildRackViewModel(run.world);
    expect(model.looseCables).toEqual([{ port: 'NODE1/psu1', jacket: 'power' }]);
    const layout = layoutRoom(model, 'rear');
    const { cx = 0, cy = 0 } = layout.ports.get('NODE1/psu1') ?? {};
    const findAt = (y: number) =>
      hitTestLoosePlugs(layout, model.looseCables ?? [], { x: cx + LOOSE_PLUG.cx, y }, 0);
    expect(findAt(cy + LOOSE_PLUG.cy)).toMatchObject({ kind: 'port', port: 'NODE1/psu1' });
    expect(findAt(cy)).toBeNull();
  });

  it('shows the bays of each RAID set, and the LEDs of a drive that is replaced', () => {
    const session = createSession({ level: getBuiltInLevel('61-replace-a-drive'), seed: 1 });
    const readBayLeds = () => {
      const model = buildRackViewModel(session.frame().world);
      return listActiveLeds(model, layoutRoom(model, 'front')).flatMap(({ key, state }) =>
        key.includes('#bay') ? state : [],
      );
    };
    const sets = getDeviceView(session.frame().world, 'ARRAY1').bayGroups;
    expect(sets.map(({ level, bays }) => `${level}: ${bays}`)).toEqual(['1: 1,2', '5: 3,4,5,6']);
    expect(readBayLeds()).toEqual(['good', 'good', 'good', 'good', 'warning', 'good']);
    session.submit({ type: 'removePart', part: 'ARRAY1/bay5' });
    expect(readBayLeds()).toEqual(['good', 'good', 'good', 'good', 'good']);
    session.submit({ type: 'installPart', part: 'ARRAY1/bay5' });
    expect(readBayLeds()[4]).toBe('flashingGreen');
  });

  it('shows a failed card, cable or switch port in the same way unless the level shows internals', () => {
    const views = (['NODE1/nic1', 'NODE1/nic1/cable', 'LAN-SW1/2'] as const).map((name) => {
      const session = createSession({ level: getBuiltInLevel('61-replace-a-drive'), seed: 1 });
      if (name === 'LAN-SW1/2')
        return buildRackViewModel(breakPort(session.frame().world, name), new Map(), false);
      session.submit(
        { type: 'injectFault', fault: 'part', target: { kind: 'part', part: name } },
        'instructor',
      );
      return buildRackViewModel(session.frame().world, new Map(), false);
    });
    expect(views[0]?.devices.flatMap(({ ports }) => ports).find(({ id }) => id === 'NODE1/nic1')?.link).toBe(
      'down',
    );
    expect(views[1]).toEqual(views[0]);
    expect(views[2]).toEqual(views[0]);
  });

  it('gives heartbeat cables through a switch the color of the legend, and lights healthy disks green', () => {
    const { cables, devices } = buildRackViewModel(createTemplateSession('eight-nodes').frame().world);
    const cableAt = (port: string) => cables.find(({ from, to }) => from === port || to === port);
    expect(cableAt('NODE3/nic1')).toMatchObject({ cableKind: 'lan', jacket: 'lan' });
    expect(cableAt('NODE3/nic2')).toMatchObject({ cableKind: 'lan', jacket: 'crossover' });
    expect(new Set(devices.flatMap(({ disks }) => disks.map(({ led }) => led)))).toEqual(new Set(['good']));
  });
});
