// The lines for a server's connections, disks and registry, whose programs both shells run.
import type { CommandOf, World } from '#domain';
import { mountPath, rows, targetIqn, volumeAccessPath } from '#domain/selectors';
import { findConnection } from '../targets.ts';
import { isSame } from './cluster-tool.ts';
import { join, type Lines, type LineTable, NO_LINES, type Tag } from './line.ts';

/** Each `netsh` line changes one group of settings, so a group that is already correct gets none. */
function configureConnection(command: CommandOf<'configureConnection'>, world: World, line: Tag): Lines {
  const { address, mask, gateway, dns, registerInDns, wins = [], moreAddresses = [] } = command;
  const nic = findConnection(world, command);
  // `netsh` has no command for NetBIOS over TCP/IP.
  if (nic === undefined || nic.netbios !== command.netbios) return NO_LINES;
  const netsh = (action: string, ...rest: Lines) =>
    join([`netsh interface ip ${action}`, line`name=${nic.name}`, ...rest]);
  const setServers = (
    list: 'dns' | 'wins',
    [first = 'none', ...others]: readonly string[],
    ...rest: Lines
  ) => [
    netsh(`set ${list}`, line`source=static addr=${first}`, ...rest),
    ...others.map((server, index) => netsh(`add ${list}`, line`addr=${server} index=${index + 2}`)),
  ];
  const route = gateway === '' ? 'gateway=none' : line`gateway=${gateway} gwmetric=1`;
  const setAddresses = [
    address === ''
      ? netsh('set address', 'source=dhcp')
      : netsh('set address', line`source=static addr=${address} mask=${mask}`, route),
    ...moreAddresses.map((more) => netsh('add address', line`addr=${more.address} mask=${more.mask}`)),
  ];
  const hasAddresses = isSame(
    [address, mask, gateway, moreAddresses],
    [nic.address, nic.mask, nic.gateway, nic.moreAddresses ?? []],
  );
  const hasDns = isSame([dns, registerInDns], [nic.dns, nic.registerInDns]);
  return [
    ...(hasAddresses ? [] : setAddresses),
    ...(hasDns ? [] : setServers('dns', dns, `register=${registerInDns ? 'primary' : 'none'}`)),
    ...(isSame(wins, nic.wins ?? []) ? [] : setServers('wins', wins)),
    command.name !== nic.name && line`netsh interface set interface name=${nic.name} newname=${command.name}`,
  ];
}

const findDisk = (world: World, disk: number) => rows(world, 'disk').find(({ number }) => number === disk);

/** Returns a volume's drive, such as `S:`, or its mount point. */
function findVolume(world: World, disk: number): string | null {
  const row = findDisk(world, disk);
  return (row && volumeAccessPath(world, row)) || null;
}

export const diskpart = (...script: Lines): Lines => ['diskpart', ...script, 'exit'];
const selectPartition = (disk: number): Lines => [`select disk ${disk}`, 'select partition 1'];
export const isLetter = (text = ''): boolean => /^[a-z]$/i.test(text);

/** A drive letter is the same on every node, whereas a disk number may differ. */
function selectVolume(world: World, disk: number): Lines {
  const letter = findDisk(world, disk)?.volume?.letter;
  return isLetter(letter) ? [`select volume ${letter}`] : selectPartition(disk);
}

const toRegistryKey = (key: string): string =>
  /^(HKLM|HKEY_LOCAL_MACHINE)\\/i.test(key) ? key : `HKLM\\${key}`;

export const windowsLines: LineTable<Tag> = {
  configureConnection,
  setConnectionEnabled: (command, world, line) => [
    line`netsh interface set interface name=${findConnection(world, command)?.name} admin=${command.enabled ? 'enabled' : 'disabled'}`,
  ],
  addTargetPortal: ({ address }, _, line) => [line`iscsicli QAddTargetPortal ${address}`],
  removeTargetPortal: ({ address }, _, line) => [line`iscsicli RemoveTargetPortal ${address} 3260`],
  logOnTarget: ({ target, persistent }, _, line) => [
    persistent ? null : line`iscsicli QLoginTarget ${targetIqn(target)}`,
  ],

  createPartition: ({ disk, alignKb }) =>
    diskpart(
      `select disk ${disk}`,
      join(['create partition primary', alignKb !== undefined && `align=${alignKb}`]),
    ),
  extendVolume: ({ disk, byMb }, world) =>
    diskpart(...selectVolume(world, disk), join(['extend', byMb !== undefined && `size=${byMb}`])),
  changeDriveLetter: ({ disk, letter }) =>
    diskpart(...selectPartition(disk), isLetter(letter) ? `assign letter=${letter}` : null),
  removeDriveLetter: ({ disk }, world, line) => [line`mountvol ${findVolume(world, disk)} /d`],
  removeMountPoint({ disk }, world, line) {
    const row = findDisk(world, disk);
    return [line`mountvol ${(row && mountPath(world, row)) || null} /d`];
  },
  convertFileSystem: ({ disk }, world, line) => [line`convert ${findVolume(world, disk)} /fs:ntfs`],
  repairVolume: ({ disk, scanSectors, forceDismount }, world, line) => [
    join([
      line`chkdsk ${findVolume(world, disk)} /f`,
      scanSectors === true && '/r',
      forceDismount === true && '/x',
    ]),
  ],

  setRegistryValue: ({ key, name, valueType, data }, _, line) => [
    join([
      line`reg add ${toRegistryKey(key)}`,
      name === '' ? '/ve' : line`/v ${name}`,
      line`/t ${valueType} /d ${data} /f`,
    ]),
  ],
  deleteRegistryValue: ({ key, name }, _, line) => [
    join([line`reg delete ${toRegistryKey(key)}`, name === '' ? '/ve' : line`/v ${name}`, '/f']),
  ],
};
