import type { Command, World } from '#domain';
import { findFaultSpec, findPart, findTechnicianCallOption, getGenerationRules } from '#domain/selectors';
import { t } from '#i18n';
import type { ConsoleId } from '#levels';
import {
  type CommandPlace,
  findAdminNode,
  findCommandDevice,
  findCommandLines,
  findOwnNode,
  getUsualPlace,
  listActiveMembers,
  listDirectoryClients,
  MANAGEMENT_WORKSTATION,
  needsDirectory,
} from '#session';
import { startMenuFolderByConsole } from './console-path-model.ts';
import { getConsoleTitle } from './console-summary.ts';
import { findManagerPath } from './manager-paths.ts';

/** The consoles that a level lists, the preferred one first. If they are not given, every console counts as available. */
export type Tools = readonly ConsoleId[] | undefined;

export const isConsole = (place: CommandPlace): place is ConsoleId => place in startMenuFolderByConsole;

/** A fault that has occurred adds the consoles that its repair needs to those of the level. */
const isOffered = ({ events }: World, id: ConsoleId, tools: Tools): boolean =>
  tools === undefined ||
  tools.includes(id) ||
  events.some(
    (event) => event.type === 'fault.struck' && findFaultSpec(event.data.faultKind)?.consoles?.includes(id),
  );

/** Returns where to issue a command, or null if the level offers no way to issue it. */
export function findPlace(world: World, command: Command, tools?: Tools): CommandPlace | null {
  const shell = findCommandLines(world, command)?.shell;
  const usual = getUsualPlace(command);
  if (shell === 'powershell' && usual !== 'rack') {
    const preferred = tools?.find((id) => id === 'powershell' || id === 'failover-cluster-manager');
    return preferred !== undefined && findManagerPath(world, command) !== null ? preferred : 'powershell';
  }
  if (command.type === 'callTechnician' && findTechnicianCallOption(world, command) === undefined)
    return null;
  if (usual === null || !isConsole(usual)) return usual;
  if (getGenerationRules(world).isServerCore) return usual === 'powershell' ? usual : null;
  const hasLines = isOffered(world, 'command-prompt', tools) && shell !== undefined;
  // Cluster Administrator can create a cluster, but can connect only to one that is running.
  const cannotConnect =
    usual === 'cluster-administrator' && world.cluster !== null && listActiveMembers(world).length === 0;
  if (isOffered(world, usual, tools) && !(cannotConnect && hasLines)) return usual;
  return hasLines ? 'command-prompt' : null;
}

/** Returns the server on which to open a console for a command. */
export function findConsoleNode(world: World, command: Command, id: ConsoleId): string {
  if (id === 'failover-cluster-manager') return MANAGEMENT_WORKSTATION;
  if (id === 'cluster-administrator' && command.type !== 'createCluster') return findAdminNode(world);
  const typed = id === 'powershell' || id === 'command-prompt' ? findCommandLines(world, command) : null;
  const node = typed?.node ?? findOwnNode(world, command);
  const clients = needsDirectory(command) ? listDirectoryClients(world) : [];
  return clients.includes(node) ? node : (clients[0] ?? node);
}

/** Returns the side of the rack on which a command's port, button or part is. */
export function findRackSide(world: World, command: Command): 'front' | 'rear' {
  if (command.type === 'connectCable' || command.type === 'disconnectCable') return 'rear';
  return 'part' in command && findPart(world, command.part)?.kind !== 'drive' ? 'rear' : 'front';
}

/** Names the tool or place for a command and its server or device, without giving away the action. */
export function describePlace(world: World, command: Command, tools?: Tools): string {
  const place = findPlace(world, command, tools);
  if (place === null) return t('coach:place.none');
  if (isConsole(place))
    return t('coach:place.console', {
      console: getConsoleTitle({ console: place }),
      node: findConsoleNode(world, command, place),
    });
  const device = findCommandDevice(world, command)?.name ?? '';
  if (place !== 'rack') return t(`coach:place.${place}`, { device });
  const isCabling = command.type === 'connectCable' || command.type === 'disconnectCable';
  return t(`coach:place.${isCabling ? 'cabling' : findRackSide(world, command)}`, { device });
}

/** Whether a command needs a console or a menu that a level with gradual panels does not show. */
export const needsHiddenPanel = (world: World, command: Command): boolean =>
  document.querySelector('.play[data-gradual=true]') !== null &&
  command.type !== 'closeIncident' &&
  findPlace(world, command) !== 'rack';
