import { listClusterNodes, quorumResource } from '../cluster/members.ts';
import { resourceState } from '../cluster/states.ts';
import { findCableAtPort, rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { listLiveFeedsForDevice } from '../hardware/devices.ts';
import type { Device } from '../hardware/world.ts';
import { isBuiltInAdministrator } from '../windows/accounts.ts';
import { isValidUnicastAddress, networkAddress } from '../windows/network.ts';
import { fcAndScsiPorts } from '../windows/storage.ts';
import type { ComputerNode } from '../windows/world.ts';

/**
 * An intermediate condition on the way to an objective. Only steps use these conditions, to show progress.
 * They do not affect the outcome and are not stored in the world.
 */
export type StepOnlyCondition =
  /**
   * At least `devices` devices have `each` cables. Power counts separate feeds on servers and arrays. The
   * other cable kinds apply only to servers.
   */
  | {
      readonly kind: 'cabled';
      readonly cables: 'power' | 'network' | 'storage';
      readonly each: number;
      readonly devices: number;
    }
  | { readonly kind: 'windowsInstalled'; readonly nodes: number }
  /** The nodes have static IP addresses on two networks. */
  | { readonly kind: 'addressesSet'; readonly nodes: number }
  | { readonly kind: 'domainJoined'; readonly nodes: number }
  /** At least `disks` shared disks have a volume that a cluster can use. */
  | { readonly kind: 'volumesReady'; readonly disks: number }
  | { readonly kind: 'serviceAccountMade' }
  | {
      readonly kind: 'resourcesOnline';
      readonly resourceType: string;
      readonly count: number;
      /** Leaves out the cluster's own resources, such as its name. */
      readonly outsideClusterGroup?: boolean | undefined;
    };

const kinds = {
  cabled: true,
  windowsInstalled: true,
  addressesSet: true,
  domainJoined: true,
  volumesReady: true,
  serviceAccountMade: true,
  resourcesOnline: true,
} satisfies Readonly<Record<StepOnlyCondition['kind'], true>>;

/** Whether a condition is a step-only prerequisite rather than an objective predicate. */
export const isStepOnlyCondition = (condition: { readonly kind: string }): condition is StepOnlyCondition =>
  Object.hasOwn(kinds, condition.kind);

/** A named item that a condition counts. `isSatisfied` is true if the item satisfies the condition. */
export interface ConditionItemStatus {
  readonly name: string;
  readonly isSatisfied: boolean;
}

/** Returns a progress item for each server, evaluated with the given test. */
export function listProgressPerServer(
  world: World,
  isSatisfied: (node: ComputerNode) => boolean,
): readonly ConditionItemStatus[] {
  return rows(world, 'node').map((node) => ({ name: node.name, isSatisfied: isSatisfied(node) }));
}

/** Returns a progress item for each resource of this type. An item is satisfied if the resource is online. */
export function listOnlineProgressForType(
  world: World,
  resourceType: string,
  outsideClusterGroup = false,
): readonly ConditionItemStatus[] {
  const excluded = outsideClusterGroup ? quorumResource(world)?.group : undefined;
  return rows(world, 'resource')
    .filter((row) => row.resourceType === resourceType && row.group !== excluded)
    .map((row) => ({ name: row.name, isSatisfied: resourceState(world, row.id) === 'Online' }));
}

type Cabled = Extract<StepOnlyCondition, { kind: 'cabled' }>;

function countCables(world: World, device: Device, cables: Cabled['cables']): number {
  if (cables === 'power') return listLiveFeedsForDevice(world, device.id).length;
  const ports =
    cables === 'storage'
      ? fcAndScsiPorts(world, device.id)
      : device.ports.filter((id) => world.entities.port[id]?.portKind === 'rj45');
  return ports.filter((port) => findCableAtPort(world, port) !== undefined).length;
}

/** Returns a progress item for each device that needs cables: servers and, for power, storage arrays. */
export function listCablingProgress(world: World, { cables, each }: Cabled): readonly ConditionItemStatus[] {
  const computers = new Set(rows(world, 'node').map(({ device }) => device));
  const needsCables = ({ id, deviceKind }: Device): boolean =>
    computers.has(id) || (cables === 'power' && deviceKind === 'storageArray');
  return rows(world, 'device')
    .filter(needsCables)
    .map((device) => ({ name: device.name, isSatisfied: countCables(world, device, cables) >= each }));
}

/**
 * Whether the server has static IP addresses on two subnets, as the public and private networks require
 * (W-28, W-40).
 */
export function hasAddressesOnTwoSubnets(world: World, node: ComputerNode): boolean {
  const nics = rows(world, 'nic').filter((nic) => nic.node === node.id && isValidUnicastAddress(nic.address));
  return new Set(nics.map(({ address, mask }) => networkAddress(address, mask))).size >= 2;
}

/**
 * Returns a progress item for each shared disk. An item is satisfied if the disk has a volume that a cluster
 * can use (L-31, L-33).
 */
export function listDiskPreparationProgress(world: World): readonly ConditionItemStatus[] {
  return rows(world, 'disk').map(({ number, volume, dynamic, gpt }) => ({
    name: String(number),
    isSatisfied: volume?.fileSystem === 'NTFS' && dynamic !== true && gpt !== true,
  }));
}

/**
 * Whether the Cluster service could have an account: one other than the built-in Administrator has been
 * created and does not have to change its password, or a cluster already exists (F-26). The account's rights are
 * not checked.
 */
export function hasServiceAccountCandidate(world: World): boolean {
  return (
    listClusterNodes(world).length > 0 ||
    rows(world, 'account').some((account) => !isBuiltInAdministrator(account) && !account.mustChangePassword)
  );
}
