import { findGroupByName, listGroupResources } from '#domain';
import { type LabBuilder, systemAttendantParameters } from './lab-builder.ts';
import { groupPropertiesCommand, omitUndefined } from './properties.ts';
import type { GivenEvs } from './scenario-schema.ts';

/** The short names of an EVS's resources, by resource type (E-8 to E-19). */
const shortNames: Readonly<Record<string, string>> = {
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
    parameters: { networkName: name },
  });
  builder.addResource(name, { name: resourceName('Disk'), type: 'Physical Disk', ...owners });
  builder.submitWhenAllowed({ type: 'onlineGroup', group: name });
  builder.awaitState(resourceName('Name'), 'Online');
  builder.awaitState(resourceName('Disk'), 'Online');
  builder.submitWhenAllowed({
    type: 'createResource',
    resource: resourceName('SA'),
    description: '',
    resourceType: 'Microsoft Exchange System Attendant',
    group: name,
    separateMonitor: false,
    possibleOwners: possibleOwners ?? [],
    dependsOn: [resourceName('Name'), resourceName('Disk')],
    parameters: systemAttendantParameters(builder.world, [resourceName('Disk')]),
  });
  const group = findGroupByName(builder.world, name);
  for (const resource of group === undefined ? [] : listGroupResources(builder.world, group)) {
    const short = shortNames[resource.resourceType];
    if (short !== undefined)
      builder.submitWhenAllowed({
        type: 'renameResource',
        resource: resource.name,
        name: resourceName(short),
      });
  }
  builder.submitWhenAllowed({ type: 'onlineGroup', group: name });
}
