import { describe, expect, it } from 'vitest';
import type { Command, PortId } from '#domain';
import { findNodeByName, isNicOperational, listWindowsEvents, nicHasLink, nicsOf } from '#domain/selectors';
import { minutes } from '#kernel';
import { powerOnDevices, prepareWindows, wiringCommands } from '../../../support/build-cluster.ts';
import { EngineHarness } from '../../../support/engine-harness.ts';
import { roomWithShelf } from '../../../support/shelf.ts';

const team = (...adapters: string[]): Command => ({
  type: 'teamAdapters',
  node: 'NODE1',
  name: 'Team',
  adapters,
});
const dissolve = (adapter: string): Command => ({ type: 'dissolveTeam', node: 'NODE1', adapter });
const unplug = (port: PortId): Command => ({ type: 'disconnectCable', port });
const reasonOf = (run: EngineHarness, command: Command) => {
  const result = run.try(command);
  return result.ok ? 'ok' : result.reason;
};

/** Sets up two nodes, with both NODE1 adapters configured and connected to the public switch. */
function room(): EngineHarness {
  const run = new EngineHarness(roomWithShelf());
  for (const command of wiringCommands)
    if (command.type !== 'connectCable' || command.cableKind !== 'crossover') run.do(command);
  run.do({ type: 'connectCable', cableKind: 'lan', from: 'NODE1/nic2', to: 'LAN-SW1/9' });
  powerOnDevices(run);
  prepareWindows(run);
  return run;
}

const node1Adapters = (run: EngineHarness) => {
  const node = findNodeByName(run.world, 'NODE1');
  return node === undefined ? [] : nicsOf(run.world, node);
};
const linkEventTypes = (run: EngineHarness) =>
  run.world.events.filter(({ type }) => /^(team|link)\./.test(type)).map(({ type }) => type);

describe('a network adapter team (W-36)', () => {
  it("appears as one connection with the first adapter's settings", () => {
    const run = room();
    run.do(team('nic2', 'nic1'));
    expect(node1Adapters(run)).toMatchObject([
      { name: 'Team', address: '10.10.10.11', team: ['NODE1/nic2', 'NODE1/nic1'] },
    ]);
    run.do(dissolve('nic1'));
    expect(node1Adapters(run).map(({ name, address }) => [name, address])).toEqual([
      ['Team', '10.10.10.11'],
      ['Local Area Connection', ''],
    ]);
    expect(node1Adapters(run)[0]).not.toHaveProperty('team');
  });

  it("inherits the first adapter's WINS servers and returns them when it is dissolved", () => {
    const run = room();
    const wins = ['10.1.0.10', '10.1.0.12'];
    const public1 = { name: 'Public', address: '10.1.0.11', mask: '255.255.0.0', gateway: '10.1.0.1' };
    const names = { dns: ['10.1.0.10'], wins, registerInDns: true, netbios: true };
    run.do({ type: 'configureConnection', node: 'NODE1', adapter: 'nic1', ...public1, ...names });
    run.do(team('nic1', 'nic2'));
    expect(node1Adapters(run)).toMatchObject([{ name: 'Team', wins }]);
    run.do(dissolve('nic2'));
    expect(node1Adapters(run).map((nic) => nic.wins)).toEqual([wins, undefined]);
  });

  it('stays connected, with no Windows disconnection event, while any port has a link', () => {
    const run = room();
    run.do(team('nic1', 'nic2'));
    const lost = () => listWindowsEvents(run.world, 'NODE1').filter(({ eventId }) => eventId === 4202).length;
    const before = lost();
    const works = () => node1Adapters(run).map((nic) => isNicOperational(run.world, nic));
    run.do(unplug('NODE1/nic1'));
    expect(works()).toEqual([true]);
    expect(linkEventTypes(run)).toContain('team.linkDown');
    expect(lost()).toBe(before);
    run.do(unplug('NODE1/nic2'));
    expect(node1Adapters(run).map((nic) => nicHasLink(run.world, nic))).toEqual([false]);
    expect(lost()).toBe(before + 1);
    run.do({ type: 'connectCable', cableKind: 'lan', from: 'NODE1/nic2', to: 'LAN-SW1/9' });
    expect(works()).toEqual([true]);
    expect(linkEventTypes(run)).not.toContain('team.linkUp');
    run.do({ type: 'connectCable', cableKind: 'lan', from: 'NODE1/nic1', to: 'LAN-SW1/5' });
    expect(linkEventTypes(run)).toContain('team.linkUp');
  });

  it('emits a single link event when its server loses power', () => {
    const run = room();
    run.do(team('nic1', 'nic2'));
    const { length } = run.world.events;
    run.do({ type: 'holdPowerButton', device: 'NODE1' });
    const lost = run.world.events
      .slice(length)
      .filter(({ subject, type }) => /^(team|link)\./.test(type) && subject.includes('NODE1/nic'));
    expect(lost.map(({ type }) => type)).toEqual(['link.down']);
  });

  it('rejects a single, duplicate, already teamed or unknown adapter', () => {
    const run = room();
    expect(reasonOf(run, team('nic1'))).toBe('team.tooFew');
    expect(reasonOf(run, team('nic1', 'nic1'))).toBe('team.tooFew');
    expect(reasonOf(run, team('nic1', 'nic7'))).toBe('connection.unknown');
    expect(reasonOf(run, { ...team('nic1', 'nic2'), name: ' ' } as Command)).toBe('name.empty');
    expect(reasonOf(run, dissolve('nic1'))).toBe('team.none');
    run.do(team('nic1', 'nic2'));
    expect(reasonOf(run, team('nic2', 'nic1'))).toBe('team.alreadyTeamed');
  });

  it('is dissolved when Windows is reinstalled', () => {
    const run = room();
    run.do(team('nic1', 'nic2'));
    const target = { kind: 'node', node: 'NODE1' } as const;
    run.do({ type: 'injectFault', fault: 'systemDisk', target });
    run.do({ type: 'holdPowerButton', device: 'NODE1' });
    run.do({ type: 'replaceSystemDisk', node: 'NODE1' });
    run.do({ type: 'pressPowerButton', device: 'NODE1' });
    run.wait(minutes(5));
    run.do({ type: 'reinstallWindows', node: 'NODE1' });
    run.wait(minutes(60));
    expect(node1Adapters(run).map(({ name }) => name)).toEqual([
      'Local Area Connection',
      'Local Area Connection 2',
    ]);
    expect(node1Adapters(run).every((nic) => nic.team === undefined)).toBe(true);
  });

  it('drops an adapter when its card is removed', () => {
    const run = new EngineHarness(roomWithShelf());
    run.do({ type: 'placeDevice', model: 'server-2u-pci', name: 'NEW', rack: 'A', unit: 26 });
    run.do({ type: 'fitCard', device: 'NEW', slot: 1, card: 'network' });
    run.do({ type: 'connectCable', cableKind: 'power', from: 'NEW/psu1', to: 'PDU-A/out5' });
    run.do({ type: 'pressPowerButton', device: 'NEW' });
    run.wait(minutes(3));
    run.do({ type: 'teamAdapters', node: 'NEW', adapters: ['nic2', 'nic1'], name: 'Team' });
    run.do({ type: 'holdPowerButton', device: 'NEW' });
    run.do({ type: 'removeCard', device: 'NEW', slot: 1 });
    const node = findNodeByName(run.world, 'NEW');
    const left = node === undefined ? [] : nicsOf(run.world, node);
    expect(left.map((nic) => [nic.port, nic.team])).toEqual([['NEW/nic1', undefined]]);
  });
});
