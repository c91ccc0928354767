import {
  findEvsByName,
  findGroupByName,
  getHostName,
  listAllowedDataDriveLetters,
  listGroupResources,
} from '#domain/selectors';
import type { GivenEvs } from './given-schema.ts';
import type { LabBuilder } from './lab-builder.ts';
import { groupPropertiesCommand, omitUndefined } from './properties.ts';

/** The short names of an EVS's resources, by resource type (E-8 to E-19). */
export const evsResourceShortNames: Readonly<Record<string, string>> = {
  'Microsoft Exchange Information Store': 'IS',
  'Microsoft Exchange Message Transfer Agent': 'MTA',
  'Microsoft Exchange Routing Service': 'Routing',
  'Microsoft Search Service Instance': 'Search',
  'Microsoft Exchange SMTP Server Instance': 'SMTP',
  'Microsoft Exchange HTTP Server Instance': 'HTTP',
  'Microsoft Exchange POP3 Server Instance': 'POP3',
  'Microsoft Exchange IMAP4 Server Instance': 'IMAP4',
};

/**
 * Creates an Exchange Virtual Server in the documented order (E-25 to E-31). Creating the System Attendant
 * adds the remaining resources. On return, the group is still coming online.
 */
export function buildEvs(builder: LabBuilder, evs: GivenEvs): void {
  const { name, owner, possibleOwners, preferredOwners = [] } = evs;
  const resourceName = (short: string): string => `${short} (${name})`;
  builder.submitWhenAllowed({ type: 'createGroup', group: name, description: '', preferredOwners });
  builder.submitIfPresent(groupPropertiesCommand(name, evs));
  builder.moveTo(name, owner);
  const owners = omitUndefined({ possibleOwners });
  builder.addResource(name, { name: resourceName('IP'), type: 'IP Address', ...owners });
  builder.submitWhenAllowed({
    type: 'createResource',
    resource: resourceName('Name'),
    description: '',
    resourceType: 'Network Name',
    group: name,
    separateMonitor: false,
    possibleOwners: possibleOwners ?? [],
    dependsOn: [resourceName('IP')],
    parameters: { networkName: name, requireKerberos: true },
  });
  const disks = (evs.logDrive === undefined ? ['Disk'] : ['Disk', 'Logs']).map(resourceName);
  for (const disk of disks) builder.addResource(name, { name: disk, type: 'Physical Disk', ...owners });
  builder.submitWhenAllowed({ type: 'onlineGroup', group: name });
  builder.awaitState(resourceName('Name'), 'Online');
  for (const disk of disks) builder.awaitState(disk, 'Online');
  builder.addResource(name, {
    name: resourceName('SA'),
    type: 'Microsoft Exchange System Attendant',
    dependsOn: [resourceName('Name'), ...disks],
    ...owners,
  });
  const group = findGroupByName(builder.world, name);
  for (const resource of group === undefined ? [] : listGroupResources(builder.world, group)) {
    const short = evsResourceShortNames[resource.resourceType];
    if (short !== undefined)
      builder.submitWhenAllowed({
        type: 'renameResource',
        resource: resource.name,
        name: resourceName(short),
      });
  }
  builder.submitWhenAllowed({ type: 'onlineGroup', group: name });
}

/** Applies `logDrive` and `circularLogging` to the storage groups of an EVS that is online. */
export function configureLogs(
  builder: LabBuilder,
  { name: server, logDrive, circularLogging }: GivenEvs,
): void {
  const evs = findEvsByName(builder.world, server);
  if (evs === undefined || (logDrive ?? circularLogging) === undefined) return;
  builder.awaitOnline(server);
  const node = getHostName(builder.world, evs);
  const letter = listAllowedDataDriveLetters(builder.world, evs).at(-1) ?? '';
  for (const { name: storageGroup, logPath: oldPath, systemPath } of evs.storageGroups) {
    const group = { node, server, storageGroup };
    if (logDrive !== undefined) {
      builder.submitWhenAllowed({
        type: 'setStorageGroupPaths',
        ...group,
        logPath: letter + oldPath.slice(1),
        systemPath,
      });
      builder.waitForJobs(node);
    }
    if (circularLogging === true)
      builder.submitWhenAllowed({ type: 'setStorageGroupProperties', ...group, circularLogging });
  }
}
