import { beforeAll, describe, expect, it } from 'vitest';
import type { Command, World } from '#domain';
import { initI18n, loadTranslations } from '#i18n';
import { buildDiskMenu, type DiskMenuContext } from '../../../../src/consoles/disk-management/disk-menu.ts';
import { listDiskRows, listUninitializedDisks } from '../../../../src/consoles/disk-management/disk-rows.ts';
import { getRelativeBarWidth, toDisplaySize } from '../../../../src/consoles/disk-management/disk-size.ts';
import { listAvailableDriveLetters } from '../../../../src/consoles/disk-management/drive-letters.ts';
import {
  buildFormatVolumeCommand,
  initialPartitionWizardState,
  type PartitionPageId,
  partitionWizardSpec,
} from '../../../../src/consoles/disk-management/partition-wizard-model.ts';
import { validateWizardPage } from '../../../../src/consoles/shared/wizard-machine.ts';
import { createClusterRun } from '../../../support/build-cluster.ts';
import { RackRoomFixture } from './rack-room-fixture.ts';

const mapOf = (room: RackRoomFixture, name = 'NODE1') => listDiskRows(room.world, room.node(name));

describe('disk map', () => {
  it('lists local and shared disks by number', () => {
    const room = new RackRoomFixture().boot();
    expect(mapOf(room).map((row) => [row.number, row.status, row.bar.kind])).toEqual([
      [0, 'online', 'partition'],
      [1, 'notInitialised', 'unallocated'],
      [2, 'notInitialised', 'unallocated'],
    ]);
    expect(listUninitializedDisks(mapOf(room)).map((row) => row.number)).toEqual([1, 2]);
  });

  it('subtracts databases from the free space and shows none when logs fill the disk', () => {
    const { world } = createClusterRun();
    const free = (now: World) => {
      const node = Object.values(now.entities.node).find(({ name }) => name === 'NODE1');
      const rows = node === undefined ? [] : listDiskRows(now, node);
      const row = rows.find(({ bar }) => bar.kind === 'partition' && bar.letter === 'S');
      return row === undefined ? null : { size: row.sizeMb, free: row.freeMb };
    };
    const before = free(world);
    expect(before?.free).toBeLessThan((before?.size ?? 0) - 20_000);
    expect(before?.free).toBeGreaterThan(0);
    const full = createClusterRun();
    full.do({ type: 'injectFault', fault: 'logDriveFull', target: { kind: 'evs', evs: 'EVS1' } });
    expect(free(full.world)?.free).toBe(0);
  });

  it('shows only the local disk if there is no path to the storage array', () => {
    const room = new RackRoomFixture().boot();
    room.execute({ type: 'disconnectCable', port: 'NODE1/hba1' });
    expect(mapOf(room).map((row) => row.number)).toEqual([0]);
    expect(mapOf(room, 'NODE2')).toHaveLength(3);
  });

  it('reflects initialization and formatting, and shows the volume as unmounted on the other server (L-57)', () => {
    const room = new RackRoomFixture().boot();
    room.execute({ type: 'initialiseDisk', node: 'NODE1', disk: 1 });
    expect(mapOf(room)[1]).toMatchObject({ status: 'online', bar: { kind: 'unallocated' } });
    const fields = { node: 'NODE1', disk: 1, fileSystem: 'NTFS', label: 'Quorum', letter: 'Q' } as const;
    room.execute(buildFormatVolumeCommand(fields));
    const bar = mapOf(room)[1]?.bar;
    expect(bar).toEqual({ kind: 'formatting', place: 'Q:', label: 'Quorum', progress: 0 });
    room.advanceMinutes(60);
    expect(mapOf(room)[1]?.bar).toEqual({
      kind: 'partition',
      letter: 'Q',
      label: 'Quorum',
      fileSystem: 'NTFS',
      isMounted: true,
      place: 'Q:',
      path: '',
    });
    expect(mapOf(room, 'NODE2')[1]?.bar).toMatchObject({ kind: 'partition', isMounted: false });
  });
});

describe('disk menu', () => {
  beforeAll(async () => {
    await initI18n('en');
    await loadTranslations();
  });

  const t = ((key: string) => key) as unknown as DiskMenuContext['t'];
  const menuOf = (room: RackRoomFixture, number: number) => {
    const row = mapOf(room)[number];
    if (row === undefined) throw new Error(`There is no disk ${number}.`);
    const submit = (command: Command) => room.tryExecute(command);
    const commands = { query: room.query, submit, submitAndWarn: submit };
    const items = buildDiskMenu({ row, node: 'NODE1', commands, t, open: () => {} });
    return Object.fromEntries(items.map(({ id, label, isDisabled }) => [id, { label, isDisabled }]));
  };

  it('offers different commands for basic and dynamic disks (L-31)', () => {
    const room = new RackRoomFixture().boot();
    const on = { node: 'NODE1', disk: 1 };
    room.execute({ type: 'initialiseDisk', ...on });
    expect(menuOf(room, 1)).toMatchObject({
      newPartition: { label: 'disk.menu.new.basic', isDisabled: false },
      delete: { label: 'disk.menu.delete.basic', isDisabled: true },
      convert: { label: 'disk.menu.convertTo.dynamic', isDisabled: false },
    });
    room.execute(buildFormatVolumeCommand({ ...on, fileSystem: 'NTFS', label: '', letter: 'Q' }));
    expect(menuOf(room, 1)['convert']?.isDisabled).toBe(true);
    room.advanceMinutes(1);
    room.execute({ type: 'convertDisk', ...on, to: 'dynamic' });
    expect(mapOf(room)[1]).toMatchObject({ isDynamic: true, bar: { kind: 'partition' } });
    expect(menuOf(room, 1)).toMatchObject({
      newPartition: { label: 'disk.menu.new.dynamic', isDisabled: true },
      delete: { label: 'disk.menu.delete.dynamic', isDisabled: false },
      convert: { label: 'disk.menu.convertTo.basic', isDisabled: true },
    });
    room.execute({ type: 'deleteVolume', ...on });
    expect(menuOf(room, 1)['convert']?.isDisabled).toBe(false);
    expect(Object.values(menuOf(room, 0)).every(({ isDisabled }) => isDisabled)).toBe(true);
  });
});

describe('disk size display', () => {
  it('uses the most readable unit', () => {
    expect(toDisplaySize(502)).toEqual({ value: 502, unit: 'mb', digits: 0 });
    expect(toDisplaySize(102_400)).toEqual({ value: 100, unit: 'gb', digits: 2 });
  });

  it('gives small disks a minimum width and the largest disk the full width', () => {
    expect(getRelativeBarWidth(100_000, 100_000)).toBe(1);
    expect(getRelativeBarWidth(1, 100_000)).toBe(0.45);
    expect(getRelativeBarWidth(0, 0)).toBe(1);
    expect(getRelativeBarWidth(50_000, 100_000)).toBeGreaterThan(getRelativeBarWidth(20_000, 100_000));
  });
});

describe('New Partition Wizard', () => {
  const lettersFor = (room: RackRoomFixture, disk: number) =>
    listAvailableDriveLetters((letter) =>
      room.query(buildFormatVolumeCommand({ node: 'NODE1', disk, fileSystem: 'NTFS', label: '', letter })),
    );

  it('excludes drive letters that local drives or other volumes use', () => {
    const room = new RackRoomFixture().boot();
    room.execute({ type: 'initialiseDisk', node: 'NODE1', disk: 1 });
    room.execute({ type: 'initialiseDisk', node: 'NODE1', disk: 2 });
    expect(lettersFor(room, 1)[0]).toBe('E');
    expect(lettersFor(room, 1)).toContain('Q');
    room.execute(
      buildFormatVolumeCommand({ node: 'NODE1', disk: 1, fileSystem: 'NTFS', label: '', letter: 'Q' }),
    );
    expect(lettersFor(room, 2)).not.toContain('Q');
  });

  it('reports each error on the page where it can be corrected', () => {
    const room = new RackRoomFixture().boot();
    const rejectionOn = (page: PartitionPageId, patch: object) => {
      const start = initialPartitionWizardState('NODE1', 1, 'Q', 'Quorum');
      const fields = { ...start.fields, ...patch };
      return validateWizardPage(partitionWizardSpec, { page, fields }, 'format', room.query)?.reason ?? null;
    };
    expect(rejectionOn('welcome', {})).toBe('disk.notInitialised');
    room.execute({ type: 'initialiseDisk', node: 'NODE1', disk: 1 });
    expect(rejectionOn('welcome', { letter: 'C' })).toBeNull();
    expect(rejectionOn('letter', { letter: 'C' })).toBe('letter.taken');
    expect(rejectionOn('letter', { letter: '' })).toBe('letter.invalid');
    expect(rejectionOn('letter', { label: 'a/b' })).toBeNull();
    expect(rejectionOn('format', { label: 'a/b' })).toBe('name.invalidCharacters');
    expect(rejectionOn('completing', {})).toBeNull();
  });
});
