import { findByName, hasPrefix } from './names.ts';
import type { PsEnum } from './values.ts';

/** Returns the members of a .NET enumeration by name. Each member exists once, so equal members are identical. */
function defineEnumeration<Name extends string>(
  type: string,
  numbers: Readonly<Record<Name, number>>,
): Readonly<Record<Name, PsEnum>> {
  const members = Object.entries<number>(numbers).map(([name, number]): [string, PsEnum] => [
    name,
    { kind: 'enum', type, name, number, numbers },
  ]);
  return Object.fromEntries(members) as Record<Name, PsEnum>;
}

/** Returns the number of the member with this name, or of the only member whose name starts with it. */
export function findMemberNumber({ numbers }: PsEnum, typed: string): number | undefined {
  const text = typed.trim();
  const matches = Object.entries(numbers).filter(([name]) => hasPrefix(name, text));
  return matches.length === 1 ? matches[0]?.[1] : findByName(numbers, text);
}

// The cluster's numbers are those of the Failover Cluster API [GK].
export const ClusterNodeState = defineEnumeration('ClusterNodeState', {
  Unknown: -1,
  Up: 0,
  Down: 1,
  Paused: 2,
  Joining: 3,
});

export const ClusterNodeDrainStatus = defineEnumeration('ClusterNodeDrainStatus', {
  NotInitiated: 0,
  InProgress: 1,
  Completed: 2,
  Failed: 3,
});

export const ClusterNodeStatus = defineEnumeration('ClusterNodeStatus', {
  Normal: 0,
  Isolated: 1,
  Quarantined: 2,
});

export const ClusterGroupState = defineEnumeration('ClusterGroupState', {
  Online: 0,
  Offline: 1,
  Failed: 2,
  PartialOnline: 3,
  Pending: 4,
});

export const GroupType = defineEnumeration('GroupType', {
  Cluster: 1,
  AvailableStorage: 2,
  FileServer: 100,
  GenericApplication: 107,
  GenericService: 108,
  GenericScript: 109,
  Unknown: 9999,
});

export const ClusterResourceState = defineEnumeration('ClusterResourceState', {
  Online: 2,
  Offline: 3,
  Failed: 4,
  OnlinePending: 129,
  OfflinePending: 130,
});

export const ClusterNetworkState = defineEnumeration('ClusterNetworkState', {
  Unavailable: 0,
  Down: 1,
  Partitioned: 2,
  Up: 3,
});

export const ClusterNetworkRole = defineEnumeration('ClusterNetworkRole', {
  None: 0,
  Cluster: 1,
  ClusterAndClient: 3,
});

export const ClusterNetworkInterfaceState = defineEnumeration('ClusterNetworkInterfaceState', {
  Unavailable: 0,
  Failed: 1,
  Unreachable: 2,
  Up: 3,
});

export const ClusterParameterType = defineEnumeration('ClusterParameterType', {
  ByteArray: 1,
  UInt32: 2,
  String: 3,
  ExpandString: 4,
  StringCollection: 5,
  UInt64: 6,
});

export const ServiceControllerStatus = defineEnumeration('ServiceControllerStatus', {
  Stopped: 1,
  StartPending: 2,
  StopPending: 3,
  Running: 4,
});

export const ServiceStartMode = defineEnumeration('ServiceStartMode', {
  Automatic: 2,
  Manual: 3,
  Disabled: 4,
});

export const DayOfWeek = defineEnumeration('DayOfWeek', {
  Sunday: 0,
  Monday: 1,
  Tuesday: 2,
  Wednesday: 3,
  Thursday: 4,
  Friday: 5,
  Saturday: 6,
});
