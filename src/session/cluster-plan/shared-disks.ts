// A built cluster's disks: the first for the quorum or MSDTC, then one for each service, and then the log drives.
import type { Command } from '#domain';
import { MAILBOX_MB } from '#domain/selectors';
import type { DescribedCluster } from '#levels';

const QUORUM_DISK_MB = 1_024;
const DATA_DISK_MB = 102_400;
/** A data disk is at least this multiple of the size of its mailboxes [SIM]. */
const DATA_HEADROOM = 1.25;

export const roundUpToGb = (mb: number): number => Math.ceil(mb / 1_024) * 1_024;

export const getDataDiskMb = (users: number): number =>
  Math.max(DATA_DISK_MB, roundUpToGb(users * MAILBOX_MB * DATA_HEADROOM));

/** Returns the smallest disks for a quorum and this many services. */
export const listDiskSizesMb = (services: number): readonly number[] => [
  QUORUM_DISK_MB,
  ...Array.from({ length: services }, () => DATA_DISK_MB),
];

export const dataDriveLetter = (index: number): string => String.fromCharCode('S'.charCodeAt(0) + index);

/** The letters of the quorum, MSDTC and log disks come before those of the services. */
export const isDataDriveLetter = (letter: string): boolean => letter >= dataDriveLetter(0);

export const logDriveLetter = (index: number): string => String.fromCharCode('L'.charCodeAt(0) - index);

export const firstDriveLetter = ({ quorum }: DescribedCluster): string => (quorum === 'disk' ? 'Q' : 'M');

/** Lists the disks in the order of their numbers. A current cluster has a first disk only for its witness. */
export function listVolumes(cluster: DescribedCluster) {
  const { generation, quorum, services, logDriveMb } = cluster;
  const first = {
    letter: firstDriveLetter(cluster),
    label: quorum === 'disk' ? 'Quorum' : 'MSDTC',
    sizeMb: QUORUM_DISK_MB,
  };
  return [
    ...(generation === '2003' || quorum === 'disk' ? [first] : []),
    ...services.map(({ name, users }, index) => ({
      letter: dataDriveLetter(index),
      label: name,
      sizeMb: getDataDiskMb(users),
    })),
    ...services.flatMap((_, index) =>
      logDriveMb === null ? [] : { letter: logDriveLetter(index), label: 'Logs', sizeMb: logDriveMb },
    ),
  ];
}

export const formatDisk = (node: string, disk: number, letter: string, label: string): readonly Command[] => [
  { type: 'initialiseDisk', node, disk },
  { type: 'formatVolume', node, disk, fileSystem: 'NTFS', letter, label },
];
