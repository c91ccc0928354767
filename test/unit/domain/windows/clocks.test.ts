import { describe, expect, it } from 'vitest';
import { type Command, validateCommand, type World } from '#domain';
import {
  findNodeByName,
  findResourceByName,
  listWindowsEvents,
  nodeState,
  resourceState,
  withLocalTimestamps,
} from '#domain/selectors';
import { minutes } from '#kernel';
import {
  createClusterRun,
  powerOnDevices,
  prepareWindows,
  wiringCommands,
} from '../../../support/build-cluster.ts';
import { EngineHarness } from '../../../support/engine-harness.ts';
import { twoNodeRoom } from '../../../support/worlds.ts';
import { typeLine } from '../../prompt/support.ts';

const clock = (node: string, aheadSeconds: number): Command => ({ type: 'setClock', node, aheadSeconds });
const reasonOf = (world: World, command: Command) => {
  const result = validateCommand(world, command);
  return result.ok ? null : result.reason;
};
const at = (node: string) => ({ node, cwd: 'C:\\', errorLevel: 0 });
const offset = ({ world }: EngineHarness, node: string) => findNodeByName(world, node)?.clockOffsetMs;
const skewEvents = ({ world }: EngineHarness, node: string) =>
  listWindowsEvents(world, node).filter(({ source, eventId }) => source === 'W32Time' && eventId === 36);

/** Sets up two networked servers. NODE2 is not a domain member and has the given clock offset. */
function withWorkgroupNode(clockOffsetMs: number): EngineHarness {
  const setup = twoNodeRoom();
  const run = new EngineHarness({
    ...setup,
    computers: setup.computers.map((one) =>
      one.name === 'NODE2' ? { ...one, outsideDomain: true, clockOffsetMs } : one,
    ),
  });
  for (const command of wiringCommands) run.do(command);
  powerOnDevices(run);
  prepareWindows(run);
  return run;
}

describe('clock skew (F-31)', () => {
  it.each([
    [-minutes(12), 'clock.skewed'],
    [minutes(5) + 1, 'clock.skewed'],
    [minutes(5), null],
    [-minutes(4), null],
  ])('with an offset of %i ms, the domain join error is %s', (offsetMs, reason) => {
    const { world } = withWorkgroupNode(offsetMs);
    expect(reasonOf(world, { type: 'joinDomain', node: 'NODE2', domain: 'CORP' })).toBe(reason);
  });

  it('stops blocking a domain join once the clock is set manually or from the domain controller', () => {
    const run = withWorkgroupNode(-minutes(12));
    const join: Command = { type: 'joinDomain', node: 'NODE2', domain: 'CORP' };
    expect(reasonOf(run.world, { type: 'synchronizeClock', node: 'NODE2', source: 'domain' })).toBe(
      'node.notInDomain',
    );
    run.do(clock('NODE2', 60));
    expect(reasonOf(run.world, join)).toBeNull();
    run.do({ type: 'synchronizeClock', node: 'NODE2', source: 'controller' });
    expect(findNodeByName(run.world, 'NODE2')).not.toHaveProperty('clockOffsetMs');
  });

  it("blocks a user's first logon to the computer", () => {
    const run = createClusterRun();
    run.do(clock('NODE2', 900));
    run.do({
      type: 'createUser',
      name: 'ada',
      displayName: 'Ada',
      password: 'Sesame-1',
      passwordNeverExpires: true,
      mustChangePassword: false,
    });
    run.do({ type: 'logOff', node: 'NODE2' });
    const logOn = (account: string, password: string): Command => ({
      type: 'logOn',
      node: 'NODE2',
      account,
      password,
    });
    expect(reasonOf(run.world, logOn('ada', 'Sesame-1'))).toBe('clock.skewed');
    run.do(clock('NODE2', 0));
    expect(reasonOf(run.world, logOn('ada', 'Sesame-1'))).toBeNull();
  });

  it('prevents a Kerberos-enabled Network Name from coming online and logs an event', () => {
    const run = createClusterRun();
    run.do({ type: 'offlineGroup', group: 'EVS1' });
    run.wait(minutes(5));
    const name = 'Name (EVS1)';
    run.do({
      type: 'setResourceProperties',
      resource: name,
      parameters: { networkName: 'EVS1', requireKerberos: true },
    });
    run.do(clock('NODE1', -900));
    run.do(clock('NODE2', -900));
    run.do({ type: 'onlineResource', resource: name });
    run.wait(minutes(2));
    const state = () => {
      const resource = findResourceByName(run.world, name);
      return resource === undefined ? null : resourceState(run.world, resource.id);
    };
    expect(state()).not.toBe('Online');
    expect([...skewEvents(run, 'NODE1'), ...skewEvents(run, 'NODE2')].length).toBeGreaterThan(0);
    expect(typeLine(run, 'w32tm /resync').text).toContain('completed successfully');
    expect(typeLine(run, 'net time \\\\DC1 /set /y', at('NODE2')).commands).toEqual([
      { type: 'synchronizeClock', node: 'NODE2', source: 'controller' },
    ]);
    run.try({ type: 'onlineResource', resource: name });
    run.wait(minutes(5));
    expect(state()).toBe('Online');
  });

  it('prevents a node from joining the cluster until it is corrected', () => {
    const run = createClusterRun();
    run.do({ type: 'stopClusterService', node: 'NODE2' });
    run.wait(minutes(2));
    run.do(clock('NODE2', 900));
    run.do({ type: 'startClusterService', node: 'NODE2' });
    run.wait(minutes(5));
    const state = () => nodeState(run.world, 'node:NODE2');
    expect(state()).toBe('Down');
    expect(skewEvents(run, 'NODE2').length).toBeGreaterThan(0);
    run.do({ type: 'synchronizeClock', node: 'NODE2', source: 'domain' });
    run.wait(minutes(20));
    expect(state()).toBe('Up');
  });
});

describe("a computer's local clock", () => {
  it('timestamps each event with the offset that applied at the time', () => {
    const run = withWorkgroupNode(-minutes(12));
    const before = withLocalTimestamps(run.world, 'NODE2', listWindowsEvents(run.world, 'NODE2'));
    const unadjusted = listWindowsEvents(run.world, 'NODE2');
    expect(before.map((event, index) => event.at - (unadjusted[index]?.at ?? 0))).toEqual(
      before.map(() => -minutes(12)),
    );
    run.wait(minutes(1));
    run.do(clock('NODE2', 0));
    run.do({ type: 'restartComputer', node: 'NODE2' });
    run.wait(minutes(5));
    const after = withLocalTimestamps(run.world, 'NODE2', listWindowsEvents(run.world, 'NODE2'));
    expect(after.slice(0, before.length)).toEqual(before);
    expect(after.at(-1)?.at).toBe(listWindowsEvents(run.world, 'NODE2').at(-1)?.at);
    expect(withLocalTimestamps(run.world, 'NODE1', unadjusted)).toEqual(unadjusted);
  });

  it('can be displayed and set at the command prompt', () => {
    const run = createClusterRun();
    const shown = typeLine(run, 'time').text;
    expect(shown).toMatch(/^\d\d:\d\d:\d\d$/);
    expect(typeLine(run, 'net time').text).toContain(`Current time at \\\\DC1 is ${shown}`);
    const hour = Number(shown.slice(0, 2));
    const set = typeLine(run, `time ${(hour + 1) % 24}${shown.slice(2)}`);
    expect(set.commands).toEqual([{ type: 'setClock', node: 'NODE1', aheadSeconds: 3600 }]);
    expect(set.text).toContain('five');
    expect(offset(run, 'NODE1')).toBe(3_600_000);
    expect(typeLine(run, 'time').text).not.toBe(shown);
    expect(typeLine(run, 'w32tm -resync').exitCode).toBe(0);
    expect(offset(run, 'NODE1')).toBeUndefined();
  });

  it.each([
    ['time 25:00', 'cannot accept the time'],
    ['time noon', 'cannot accept the time'],
    ['net time \\\\NODE9', 'network path'],
    ['net time /nonsense', 'NET TIME'],
    ['w32tm', 'W32TM /RESYNC'],
  ])('"%s" prints "%s" and changes nothing', (line, part) => {
    const typed = typeLine(createClusterRun(), line);
    expect(typed.text).toContain(part);
    expect(typed.commands).toEqual([]);
  });

  it('keeps its offset when Windows is reinstalled', () => {
    const run = withWorkgroupNode(-minutes(12));
    run.world = { ...run.world, windowsCds: ['enterprise'] };
    run.do({
      type: 'installWindows',
      node: 'NODE2',
      edition: 'enterprise',
      name: 'NODE2',
      workgroup: 'WORKGROUP',
      password: 'Adm1n-room',
    });
    run.wait(minutes(60));
    expect(offset(run, 'NODE2')).toBe(-minutes(12));
  });
});
