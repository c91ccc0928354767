import type { Command, World } from '#domain';
import { findResourceByName, getGenerationRules, listOperationalMemberIds } from '#domain/selectors';
import { findAdminNode, findOwnNode, listActiveMembers, listDirectoryClients } from '../targets.ts';
import { directoryLines } from './directory-lines.ts';

/** Returns the server on which to type a command's lines. */
export function selectNode(world: World, command: Command): string {
  const members = listActiveMembers(world).map(({ name }) => name);
  const findOtherMember = (node: string) => members.find((name) => name !== node);
  switch (command.type) {
    case 'createFailoverCluster':
    case 'validateCluster':
      return command.nodes[0] ?? '';
    // A new group belongs to the node that receives the request.
    case 'createGroup': {
      const oldest = world.entities.node[listOperationalMemberIds(world)[0] ?? 'node:']?.name;
      return (
        command.owner ??
        findAdminNode(world, command.preferredOwners.find((one) => members.includes(one)) ?? oldest)
      );
    }
    case 'configureApplication':
      return findAdminNode(
        world,
        command.virtualServer?.policy.preferredOwners?.find((one) => members.includes(one)),
      );
    case 'stopResourceService': {
      const group = world.entities.group[findResourceByName(world, command.resource)?.group ?? 'grp:'];
      return world.entities.node[group?.owner ?? 'node:']?.name ?? '';
    }
    case 'evictNode':
      return findOtherMember(command.node) ?? command.node;
    // Only another server can wait for a restart.
    case 'restartComputer': {
      const canWait = getGenerationRules(world).shell === 'powershell' && members.includes(command.node);
      return (canWait && findOtherMember(command.node)) || command.node;
    }
    // These need a connection to the cluster, which the node that they name may lack.
    case 'addNode':
    case 'pauseNode':
    case 'resumeNode':
    case 'drainNode':
    case 'resumeClusterNode':
    case 'setNodeWeight':
      return findAdminNode(world, command.node);
    default:
      return selectOwnNode(world, command);
  }
}

/** A console's computer determines the permissions, so its lines are typed there if they can be. */
function selectOwnNode(world: World, command: Command): string {
  if ('node' in command && command.node !== undefined) return command.node;
  const from = 'from' in command ? command.from : undefined;
  if (command.type === 'createResource') return findAdminNode(world, from);
  const needsDirectory = command.type in directoryLines || command.type === 'setExchangeGroupMembership';
  return from ?? (needsDirectory ? listDirectoryClients(world)[0] : undefined) ?? findOwnNode(world, command);
}
