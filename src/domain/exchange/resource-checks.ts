import { listClusterNodes } from '../cluster/members.ts';
import { resourceState } from '../cluster/states.ts';
import type { Resource } from '../cluster/world.ts';
import type { NodeId } from '../core/ids.ts';
import { rows, sameName } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { hasExchangeGroupToken } from '../windows/directory/exchange-groups.ts';
import { isLetterTakenLocally } from '../windows/volumes.ts';
import { findDirectoryProblem } from './directory-access.ts';
import { findEvsInGroup } from './exchange-resources.ts';
import { findExchangeVersionMismatch } from './exchange-upgrade.ts';
import { hasBindingConflict } from './protocol-bindings.ts';
import { isResourceServiceDisabled } from './protocol-services.ts';
import type { ExchangeVirtualServer } from './world.ts';

/** Checks that Exchange is installed (E-66) and that the resource's service is not disabled (E-23, K-36). */
function exchangeProblem(world: World, { resourceType }: Resource, owner: NodeId): string | null {
  const node = world.entities.node[owner];
  if (node?.exchange == null) return 'exchangeMissing';
  return isResourceServiceDisabled(node, resourceType) ? 'serviceDisabled' : null;
}

/** Whether the server's network name has been changed, so that Active Directory does not know it (I-42). */
const isRenamed = (
  world: World,
  { dependsOn }: Resource,
  evs: ExchangeVirtualServer | undefined,
): boolean => {
  const names = dependsOn.flatMap((id) => world.entities.resource[id]?.parameters.networkName ?? []);
  return evs !== undefined && names.length > 0 && !names.some((name) => sameName(name, evs.name));
};

/** Checks that Exchange is installed and that no other listener uses the protocol's binding (E-74). */
function listenerProblem(world: World, resource: Resource, owner: NodeId): string | null {
  const conflict = hasBindingConflict(world, resource, owner) ? 'bindingConflict' : null;
  return exchangeProblem(world, resource, owner) ?? conflict;
}

/** Checks that the databases and logs are not on a drive letter that a local drive has taken (H-36). */
function storeProblem(world: World, resource: Resource, owner: NodeId): string | null {
  const isHidden = findEvsInGroup(world, { id: resource.group })?.storageGroups.some(({ logPath, stores }) =>
    [logPath, ...stores.map(({ database }) => database)].some((path) =>
      isLetterTakenLocally(world, owner, path),
    ),
  );
  return exchangeProblem(world, resource, owner) ?? (isHidden === true ? 'driveLetterTaken' : null);
}

function attendantProblem(world: World, resource: Resource, owner: NodeId): string | null {
  const hostsAnotherEvs =
    listClusterNodes(world).length >= 3 &&
    rows(world, 'resource').some((other) => {
      const group = world.entities.group[other.group];
      return (
        other.id !== resource.id &&
        other.resourceType === resource.resourceType &&
        group?.owner === owner &&
        resourceState(world, other.id) === 'Online'
      );
    });
  if (hostsAnotherEvs) return 'secondEvsOnNode'; // E-60
  const evs = findEvsInGroup(world, { id: resource.group });
  // A running server has cached its domain controllers, but a starting one must look them up (I-27).
  if (world.surroundings.dnsServerDown === true) return 'directoryUnreachable';
  return (
    findDirectoryProblem(world, evs, owner) ??
    (isRenamed(world, resource, evs) ? 'serverRenamed' : null) ??
    exchangeProblem(world, resource, owner) ??
    (hasExchangeGroupToken(world, owner) ? null : 'notInExchangeGroup') ??
    findExchangeVersionMismatch(world, resource, owner)
  );
}

/** For each Exchange resource type, returns the problem that prevents it from starting on a node, or null. */
export const exchangeOnlineChecks = {
  'Microsoft Exchange System Attendant': attendantProblem,
  'Microsoft Exchange Information Store': storeProblem,
  'Microsoft Exchange Message Transfer Agent': exchangeProblem,
  'Microsoft Exchange Routing Service': exchangeProblem,
  'Microsoft Search Service Instance': exchangeProblem,
  'Microsoft Exchange SMTP Server Instance': listenerProblem,
  'Microsoft Exchange HTTP Server Instance': listenerProblem,
  'Microsoft Exchange POP3 Server Instance': listenerProblem,
  'Microsoft Exchange IMAP4 Server Instance': listenerProblem,
};
