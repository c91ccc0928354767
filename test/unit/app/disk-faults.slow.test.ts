import { describe, expect, it } from 'vitest';
import { fullDisclosure, getClusterSnapshot } from '#cluster-view';
import { describeWindowsEvent, formatClusterLogMessage } from '#content';
import { translateEnglish } from '#courseware/translate';
import type { FaultKind, FaultTarget, World } from '#domain';
import {
  buildClusterLog,
  findDiskByLetter,
  findResourceByName,
  getExpectedSignature,
  listWindowsEvents,
  rows,
} from '#domain/selectors';
import { minutes } from '#kernel';
import { listPagerMessages, type PagerOptions } from '../../../src/app/game/pager/pager-messages.ts';
import { listFaultOffers } from '../../../src/app/sandbox/faults/fault-offers.ts';
import { createClusterRun } from '../../support/build-cluster.ts';

const onResource = (resource: string): FaultTarget => ({ kind: 'resource', resource });
const arrayOf = (world: World): FaultTarget => ({
  kind: 'device',
  device: rows(world, 'device').find(({ deviceKind }) => deviceKind === 'storageArray')?.name ?? '',
});

function startWith(fault: FaultKind, target?: FaultTarget) {
  const run = createClusterRun();
  run.do({ type: 'injectFault', fault, target: target ?? arrayOf(run.world) });
  return run;
}

function moveWith(fault: FaultKind, waitMinutes: number) {
  const run = startWith(fault, onResource('Disk S:'));
  run.do({ type: 'moveGroup', group: 'EVS1', to: 'NODE2' });
  run.wait(minutes(waitMinutes));
  return run;
}

const listEvents = (world: World, id: number, node = 'NODE2') =>
  listWindowsEvents(world, node)
    .filter(({ eventId }) => eventId === id)
    .map((event) => describeWindowsEvent(event, translateEnglish)?.description);
const listLogLines = (world: World) =>
  buildClusterLog(world, 'NODE2').lines.map(
    (line) => `${line.resource}: ${formatClusterLogMessage(line, translateEnglish)}`,
  );
const listPagerTitles = (world: World, options?: PagerOptions) =>
  listPagerMessages(world, translateEnglish, options).map(({ title }) => title);
const signatureOf = (world: World, resource: string) =>
  getExpectedSignature(world, findResourceByName(world, resource)?.parameters ?? {});
const modelOf = (world: World, internals = true) =>
  getClusterSnapshot(world, { ...fullDisclosure, internals }).model;

describe('a dirty volume', () => {
  it('shows the progress of its check, and logs the result (H-3, H-9)', () => {
    const run = moveWith('dirty', 2);
    expect(listEvents(run.world, 1066)).toEqual([expect.stringContaining('Disk S:')]);
    expect(modelOf(run.world).disks[0]?.check?.endsAt).toBeGreaterThan(run.world.now);
    expect(modelOf(run.world, false).disks[0]).toMatchObject({ state: 'Online Pending', check: null });
    const paged = listPagerTitles(run.world).length;
    run.wait(minutes(10));
    expect(modelOf(run.world).disks[0]).toMatchObject({ state: 'Online', check: null });
    expect(listEvents(run.world, 26180)).toHaveLength(1);
    expect(listLogLines(run.world)).toContainEqual(
      expect.stringMatching(/<Disk S:>: ChkDsk .*S:.* code 1\./),
    );
    expect(listPagerTitles(run.world).slice(paged).join()).not.toContain('Completed');
  });

  it('logs the exit code of an interrupted check (H-9)', () => {
    const run = moveWith('dirty', 2);
    run.do({ type: 'stopVolumeCheck', node: 'NODE2' });
    expect(listLogLines(run.world)).toContainEqual(
      expect.stringMatching(/<Disk S:>: ChkDsk .* 3221225786\./),
    );
  });
});

describe('a changed signature', () => {
  it('logs the expected signature, and one event 1205 for each group failure (H-30, V-46)', () => {
    const { world } = moveWith('signature', 20);
    const signature = signatureOf(world, 'Disk S:');
    expect(listEvents(world, 1034)[0]).toContain(signature);
    expect(listLogLines(world)).toContainEqual(expect.stringContaining(signature));
    // The group fails once each time that it arrives on the node.
    const ids = listWindowsEvents(world, 'NODE2').flatMap(({ eventId, params }) =>
      params['group'] === 'EVS1' && [1200, 1205].includes(eventId) ? [eventId] : [],
    );
    expect(ids.join(' ')).toMatch(/^(1200 1205 ?)+$/);
    expect(modelOf(world).disks).toMatchObject([{ state: null, isUnrecognized: true }]);
    expect(modelOf(world, false).disks).toMatchObject([{ state: 'Failed', isUnrecognized: false }]);
  });

  it('is logged when it keeps a node from forming the cluster (Q-49)', () => {
    const run = startWith('signature', onResource('Disk Q:'));
    run.do({ type: 'holdPowerButton', device: 'NODE1' });
    run.wait(minutes(10));
    expect(listEvents(run.world, 1034)[0]).toContain(signatureOf(run.world, 'Disk Q:'));
    expect(modelOf(run.world).quorum?.isUnrecognized).toBe(true);
  });
});

it('logs the USB disk and the missing database path on the passive node (H-36)', () => {
  const { world } = moveWith('letterTaken', 10);
  expect(listEvents(world, 134)).toHaveLength(1);
  expect(listEvents(world, 134, 'NODE1')).toEqual([]);
  expect(listEvents(world, 9519)[0]).toContain('not found on NODE2');
});

describe('storage array faults', () => {
  it('report a failed cache battery through monitoring, the agent and the users (H-40)', () => {
    const run = startWith('cacheBattery');
    expect(listPagerTitles(run.world).at(-1)).toBe('Monitoring: Storage array warning');
    run.wait(minutes(5));
    const titles = listPagerTitles(run.world, { monitoring: 'none' });
    expect(titles.at(-1)).toContain('Outlook is slow');
    expect(titles.join()).not.toContain('Storage array');
    for (const node of ['NODE1', 'NODE2']) expect(listEvents(run.world, 3101, node)).toHaveLength(1);
    expect(modelOf(run.world).arrays).toMatchObject([{ isWriteCacheOff: true }]);
  });

  it('cause no complaint if the battery is replaced immediately', () => {
    const run = startWith('cacheBattery');
    run.do({ type: 'healFault', fault: 'cacheBattery', target: arrayOf(run.world) });
    run.wait(minutes(5));
    expect(listPagerTitles(run.world).at(-1)).toBe('Monitoring: Storage array warning cleared');
  });

  it('raise an alarm when a RAID set fails (H-42)', () => {
    const { world } = startWith('raidFailure', { kind: 'disk', letter: 'S' });
    expect(listPagerTitles(world)).toContain('Monitoring: Storage array alarm');
    expect(listEvents(world, 3110)).toEqual([expect.stringContaining('LUN 2')]);
  });
});

it.each(['dirty', 'signature', 'letterTaken', 'cacheBattery'] as const)(
  'a restricted cluster view does not reveal a latent %s fault',
  (fault) => {
    const { world } = startWith(fault, fault === 'cacheBattery' ? undefined : onResource('Disk S:'));
    const healthy = modelOf(createClusterRun().world, false);
    const users = { ...healthy.users, hasComplaints: fault === 'cacheBattery' };
    expect(modelOf(world, false)).toEqual({ ...healthy, users });
  },
);

it('the sandbox offers volume faults on a selected disk', () => {
  const { world } = createClusterRun();
  const id = findDiskByLetter(world, 'S')?.id ?? expect.unreachable();
  expect(listFaultOffers(world, { kind: 'disk', id }).map(([{ fault }]) => fault)).toEqual([
    'disk',
    'raidFailure',
    'dirty',
    'signature',
    'letterTaken',
  ]);
});
