import type { NodeId } from '../../core/ids.ts';
import { rows, sameName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { nicsOf } from '../../windows/computers.ts';
import { getControllerName, listDomainControllers } from '../../windows/directory/controllers.ts';
import {
  isNicReachableByUsers,
  nicReachesDomainController,
  nicsReachEachOther,
} from '../../windows/network.ts';
import type { Nic } from '../../windows/world.ts';
import { findDiskProblem } from '../resources/volume-checks.ts';
import { findDynamicQuorum, findWitnessResource } from './state.ts';
import type { RemoteWitness } from './world.ts';

/** The share that every domain controller and every server outside the cluster offers [SIM]. */
export const WITNESS_SHARE_NAME = 'witness';

/** The company's Azure storage account [SIM]. */
export const STORAGE_ACCOUNT_NAME = 'corpwitness';
/** The storage account's key until it is regenerated. */
export const FIRST_STORAGE_KEY = 'Key-One';

export const getStorageAccessKey = ({ surroundings }: World): string =>
  surroundings.isStorageKeyRegenerated === true ? 'Key-Two' : FIRST_STORAGE_KEY;

/** The reason that a node cannot use a share or cloud witness (WS-32, WS-33). */
export type WitnessProblem = 'witnessUnreachable' | 'witnessAccessDenied' | 'witnessKeyInvalid';

/** A share or storage account that exists. */
interface WitnessLocation {
  /** The canonical path or account name, however the administrator spelled it. */
  readonly name: string;
  readonly isReachedBy: (nic: Nic) => boolean;
}

/** Any folder in the share can be a witness. The world has no folders, so the cmdlet checks that it exists. */
function findShare(world: World, path: string): WitnessLocation | undefined {
  const [, host = '', share = ''] = /^\\\\([^\\]+)\\([^\\]+)(?:\\(?!\.\.)[^\\*?:<>|]+)*\\?$/.exec(path) ?? [];
  if (!sameName(share, WITNESS_SHARE_NAME)) return undefined;
  const controllers = listDomainControllers(world).map((controller) => ({
    name: getControllerName(world, controller),
    addresses: [controller.address],
    isReachedBy: (nic: Nic) => nicReachesDomainController(world, nic, controller),
  }));
  const servers = rows(world, 'node')
    .filter(({ clusterMember }) => !clusterMember) // WS-30
    .map((server) => ({
      name: server.name,
      addresses: nicsOf(world, server).map(({ address }) => address),
      isReachedBy: (nic: Nic) => nicsOf(world, server).some((other) => nicsReachEachOther(world, nic, other)),
    }));
  const found = [...controllers, ...servers].find(({ name, addresses }) =>
    [name, `${name}.${world.directory.domain}`, ...addresses].some((alias) => sameName(alias, host)),
  );
  return found && { name: `\\\\${found.name}\\${WITNESS_SHARE_NAME}`, isReachedBy: found.isReachedBy };
}

export function findWitnessLocation(world: World, witness: RemoteWitness): WitnessLocation | undefined {
  if (witness.kind === 'share') return findShare(world, witness.path);
  if (!sameName(witness.account, STORAGE_ACCOUNT_NAME)) return undefined;
  return {
    name: STORAGE_ACCOUNT_NAME,
    isReachedBy: (nic) => nic.gateway === world.directory.gateway && isNicReachableByUsers(world, nic),
  };
}

export function findRemoteWitnessProblem(
  world: World,
  witness: RemoteWitness,
  node: NodeId,
): WitnessProblem | null {
  const location = findWitnessLocation(world, witness);
  if (
    location === undefined ||
    !rows(world, 'nic').some((nic) => nic.node === node && location.isReachedBy(nic))
  )
    return 'witnessUnreachable';
  if (world.surroundings.refusingWitnesses?.includes(location.name) === true) return 'witnessAccessDenied';
  return witness.kind === 'cloud' && witness.accessKey !== getStorageAccessKey(world)
    ? 'witnessKeyInvalid'
    : null;
}

/** Returns the cluster's witness if it is a share or a storage account. */
export function findRemoteWitness(world: World): RemoteWitness | undefined {
  const witness = findDynamicQuorum(world)?.witness ?? undefined;
  return witness?.kind === 'disk' ? undefined : witness;
}

/** Whether any of the nodes could use the witness now, whatever the state of its resource. */
export function canAccessWitness(world: World, side: readonly NodeId[]): boolean {
  const [resource, remote] = [findWitnessResource(world), findRemoteWitness(world)];
  if (resource === undefined) return false;
  const findProblem = (node: NodeId) =>
    remote === undefined
      ? findDiskProblem(world, resource, node)
      : findRemoteWitnessProblem(world, remote, node);
  return side.some((node) => findProblem(node) === null);
}

/** Whether a computer offers a witness share to a current cluster. */
export const hasWitnessShare = (world: World, host: string): boolean =>
  findDynamicQuorum(world) !== undefined &&
  findShare(world, `\\\\${host}\\${WITNESS_SHARE_NAME}`) !== undefined;
