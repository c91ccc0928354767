import { isBuiltInResourceType, resourceTypeSpecs } from '../cluster/resource-types/resource-type-specs.ts';
import { sameName } from '../core/tables.ts';
import type { Command } from './command-specs.ts';

const requiresPermissions = (type: string): boolean =>
  isBuiltInResourceType(type) && resourceTypeSpecs[type].checkPermissions !== undefined;

/**
 * Whether the command depends on the logged-on user's permissions but does not identify that user's computer.
 */
function needsSourceComputer(command: Command, node: string): boolean {
  switch (command.type) {
    case 'createCluster':
    case 'addNode':
      return !sameName(command.node, node);
    case 'createResource':
      return requiresPermissions(command.resourceType);
    case 'configureApplication':
      return command.application != null && requiresPermissions(command.application.resourceType);
    case 'createUser':
    case 'setUserProperties':
    case 'resetPassword':
    case 'deleteUser':
    case 'restoreUser':
    case 'createComputerObject':
    case 'changeComputerObject':
    case 'changePrincipalName':
    case 'allowObjectCreation':
    case 'setExchangeGroupMembership':
    case 'setPolicyUserRight':
    case 'setDomainPolicy':
    case 'delegateExchange':
    case 'removeVirtualServer':
    case 'upgradeVirtualServer':
      return true;
    case 'addToGroup':
    case 'removeFromGroup':
      return command.node === undefined || !sameName(command.node, node);
    default:
      return false;
  }
}

/**
 * Returns the command with `from` set to the issuing computer, so that its logged-on user's permissions apply
 * (E-35, L-47). Commands that need no source computer, or already have one, are returned unchanged.
 */
export function addSourceComputerToCommand(command: Command, node: string): Command {
  if ('from' in command || !needsSourceComputer(command, node)) return command;
  return { ...command, from: node } as Command;
}
