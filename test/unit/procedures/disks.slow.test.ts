import { describe, expect, it } from 'vitest';
import type { FaultKind, World } from '#domain';
import { findNodeByName, findResourceByName, resourceState, runningProcesses } from '#domain/selectors';
import { minutes } from '#kernel';
import {
  createResourceDraft,
  resourceDraftToCommands,
} from '../../../src/consoles/cluster-administrator/model/resource-draft.ts';
import { listDiskRows } from '../../../src/consoles/disk-management/disk-rows.ts';
import { installedConsoles } from '../../../src/consoles/shared/installed-consoles.ts';
import {
  buildEndProcessCommand,
  findDiskCheckedBy,
  getEndProcessWarning,
} from '../../../src/consoles/task-manager/end-process.ts';
import { createClusterRun } from '../../support/build-cluster.ts';

const resource = 'Disk S:';

function defined<T>(value: T | undefined): T {
  if (value === undefined) throw new Error('Expected a value.');
  return value;
}

const nodeOf = (world: World, name: string) => defined(findNodeByName(world, name));
const diskResource = (world: World) => defined(findResourceByName(world, resource));
const rowsOn = (world: World, node: string) => listDiskRows(world, nodeOf(world, node));
const stateIs = (state: string) => (world: World) => resourceState(world, diskResource(world).id) === state;

/** Injects a fault into the data disk, and moves its group to NODE2 so that the fault takes effect. */
function moveWithFault(fault: FaultKind) {
  const run = createClusterRun();
  run.do({ type: 'injectFault', fault, target: { kind: 'resource', resource } });
  run.wait(1_000);
  run.do({ type: 'moveGroup', group: 'EVS1', to: 'NODE2' });
  return run;
}

describe('disk faults in the consoles', () => {
  it('shows a running chkdsk, which Task Manager can end', () => {
    const run = moveWithFault('dirty');
    run.waitUntil(stateIs('Online Pending'), minutes(5));
    run.wait(10_000);
    expect(rowsOn(run.world, 'NODE2')[2]?.bar).toEqual({ kind: 'unknown', cause: 'checking' });
    const processes = runningProcesses(run.world, nodeOf(run.world, 'NODE2'));
    const chkdsk = defined(processes.find(({ image }) => image === 'chkdsk.exe'));
    expect(getEndProcessWarning(chkdsk)).toBe('endChkdsk');
    const checkedDisk = (user: typeof chkdsk.user) =>
      findDiskCheckedBy(run.world, nodeOf(run.world, 'NODE2'), { ...chkdsk, user });
    expect(checkedDisk('administrator')).toBeUndefined();
    const command = buildEndProcessCommand(chkdsk, 'NODE2', checkedDisk(chkdsk.user));
    expect(command).toEqual({ type: 'stopVolumeCheck', node: 'NODE2', disk: 2 });
    expect(run.try(defined(command ?? undefined)).ok).toBe(true);
  });

  it('shows a cluster disk without its letter until the USB disk gets another one', () => {
    const run = moveWithFault('letterTaken');
    run.waitUntil((world) => rowsOn(world, 'NODE2')[2]?.bar.kind === 'partition', minutes(5));
    expect(rowsOn(run.world, 'NODE2').slice(2)).toMatchObject([
      { number: 2, bar: { isMounted: false } },
      { number: 3, usbDrive: 0, bar: { place: 'S:' } },
    ]);
    run.do({ type: 'setLocalDriveLetter', node: 'NODE2', drive: 0, letter: 'U' });
    expect(rowsOn(run.world, 'NODE2').slice(2)).toMatchObject([
      { bar: { isMounted: true } },
      { bar: { place: 'U:' } },
    ]);
  });

  it('lets you assign a disk to a failed resource that no longer recognizes its disk', () => {
    const run = moveWithFault('signature');
    run.wait(minutes(30));
    expect(stateIs('Failed')(run.world)).toBe(true);
    expect(installedConsoles([], run.world, 'NODE1')).toContain('cluster-recovery');
    const draft = createResourceDraft(run.world, diskResource(run.world));
    expect(draft.parameters).toEqual({});
    const changed = { ...draft, parameters: { disk: 'S' } };
    for (const command of resourceDraftToCommands(run.world, diskResource(run.world), changed))
      run.do(command);
    expect(createResourceDraft(run.world, diskResource(run.world)).parameters).toEqual({ disk: 'S' });
    run.do({ type: 'onlineResource', resource });
    run.waitUntil(stateIs('Online'), minutes(2));
  });

  it('shows a failed LUN as unreadable, and provides the consoles that recovery requires', () => {
    const run = createClusterRun();
    run.do({ type: 'injectFault', fault: 'raidFailure', target: { kind: 'disk', letter: 'S' } });
    run.wait(1_000);
    expect(rowsOn(run.world, 'NODE1')[2]).toMatchObject({ status: 'unreadable', bar: { cause: 'failed' } });
    expect(installedConsoles([], run.world, 'NODE1')).toEqual(
      expect.arrayContaining(['disk-management', 'cluster-recovery', 'backup', 'exchange-system-manager']),
    );
    run.do({ type: 'replaceArrayDisk', disk: 2 });
    expect(rowsOn(run.world, 'NODE1')[2]?.status).toBe('notInitialised');
  });
});
