import { listClusterNodes } from '../cluster/members.ts';
import { resourceState } from '../cluster/states.ts';
import type { Resource } from '../cluster/world.ts';
import type { NodeId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { hasExchangeGroupToken } from '../windows/directory/exchange-groups.ts';
import { isLetterTakenLocally } from '../windows/volumes.ts';
import { findDirectoryProblem } from './directory-access.ts';
import { findEvsInGroup } from './exchange-resources.ts';
import { findExchangeVersionMismatch } from './exchange-upgrade.ts';
import { hasBindingConflict } from './protocol-bindings.ts';
import { isResourceServiceDisabled } from './protocol-services.ts';

function exchangeProblem(world: World, _resource: Resource, owner: NodeId): string | null {
  return world.entities.node[owner]?.exchange == null ? 'exchangeMissing' : null; // E-66
}

/** Checks POP3 and IMAP4: the listener checks must pass, and the Windows service must be enabled (E-23). */
function protocolProblem(world: World, resource: Resource, owner: NodeId): string | null {
  const node = world.entities.node[owner];
  const disabled = node !== undefined && isResourceServiceDisabled(node, resource.resourceType);
  return listenerProblem(world, resource, owner) ?? (disabled ? 'serviceDisabled' : null);
}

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
  return (
    findDirectoryProblem(world, findEvsInGroup(world, { id: resource.group }), owner) ??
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
  'Microsoft Exchange POP3 Server Instance': protocolProblem,
  'Microsoft Exchange IMAP4 Server Instance': protocolProblem,
};
