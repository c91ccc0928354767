import { isNodeOperational } from '../cluster/connectivity.ts';
import { listGroupResources } from '../cluster/resources/resources.ts';
import { resourceState } from '../cluster/states.ts';
import type { Resource, ResourceTypeName } from '../cluster/world.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import type { ComputerNode } from '../windows/world.ts';
import type { ExchangeVirtualServer, MailProtocol, ProtocolSettings } from './world.ts';

/** The protocols, in the order of the Exchange System Manager tree. */
export const mailProtocols = ['http', 'imap4', 'pop3', 'smtp'] as const satisfies readonly MailProtocol[];

/** The cluster resource type for each protocol virtual server (E-16 to E-19). */
export const resourceTypeByProtocol: Readonly<Record<MailProtocol, ResourceTypeName>> = {
  http: 'Microsoft Exchange HTTP Server Instance',
  imap4: 'Microsoft Exchange IMAP4 Server Instance',
  pop3: 'Microsoft Exchange POP3 Server Instance',
  smtp: 'Microsoft Exchange SMTP Server Instance',
};

/** The services that are monitored by default on every Exchange server (E-72). */
export const defaultMonitoredServices = ['attendant', 'store', 'mta', 'routing', 'smtp'] as const;

export type MonitoredService = (typeof defaultMonitoredServices)[number];

const resourceTypeByService: Readonly<Record<MonitoredService, ResourceTypeName>> = {
  attendant: 'Microsoft Exchange System Attendant',
  store: 'Microsoft Exchange Information Store',
  mta: 'Microsoft Exchange Message Transfer Agent',
  routing: 'Microsoft Exchange Routing Service',
  smtp: 'Microsoft Exchange SMTP Server Instance',
};

/** Lists the servers in the Exchange organization. These are always EVSs, never physical nodes (E-5). */
export function listExchangeVirtualServers(world: World): readonly ExchangeVirtualServer[] {
  return rows(world, 'evs');
}

/** Whether the Exchange System Management Tools are installed on this computer. */
export function hasSystemManager({ exchange }: ComputerNode): boolean {
  return exchange?.components.includes('systemManagement') === true;
}

/** Returns the first resource of this type in the EVS's group, if there is one. */
export function findEvsResource(
  world: World,
  evs: ExchangeVirtualServer,
  resourceType: ResourceTypeName,
): Resource | undefined {
  const group = world.entities.group[evs.group];
  if (group === undefined) return undefined;
  return listGroupResources(world, group).find((row) => row.resourceType === resourceType);
}

/**
 * Returns the resource for a protocol virtual server. POP3 and IMAP4 resources exist only if an administrator
 * has created them (E-18, E-19).
 */
export function protocolResource(
  world: World,
  evs: ExchangeVirtualServer,
  protocol: MailProtocol,
): Resource | undefined {
  return findEvsResource(world, evs, resourceTypeByProtocol[protocol]);
}

/** Returns the protocol that a resource type serves, or undefined if it is not a protocol resource. */
export function protocolForResourceType(resourceType: ResourceTypeName): MailProtocol | undefined {
  return mailProtocols.find((protocol) => resourceTypeByProtocol[protocol] === resourceType);
}

/** Returns the settings of a protocol virtual server, or an empty object if none were changed. */
export function protocolSettings(evs: ExchangeVirtualServer, protocol: MailProtocol): ProtocolSettings {
  return evs.protocols?.[protocol] ?? {};
}

/** Returns the IP address of an EVS, or an empty string if it has none. */
export function getEvsIpAddress(world: World, evs: ExchangeVirtualServer): string {
  return findEvsResource(world, evs, 'IP Address')?.parameters.address ?? '';
}

/**
 * Lists the services that are monitored on a server, excluding any that an administrator has removed (E-72).
 */
export function listMonitoredServices(evs: ExchangeVirtualServer): readonly MonitoredService[] {
  return defaultMonitoredServices.filter((service) => service !== 'mta' || evs.mtaUnwatched !== true);
}

/**
 * Whether a monitored service is running. False if the EVS has no resource for it, as with the MTA on every
 * EVS but the first (E-13, E-72).
 */
export function isMonitoredServiceRunning(
  world: World,
  evs: ExchangeVirtualServer,
  service: MonitoredService,
): boolean {
  const resource = findEvsResource(world, evs, resourceTypeByService[service]);
  return resource !== undefined && resourceState(world, resource.id) === 'Online';
}

/** A server's entry under Monitoring and Status in Exchange System Manager. */
export interface EvsMonitoringStatus {
  readonly state: 'available' | 'critical' | 'unreachable';
  /** The monitored services that are not running. */
  readonly stopped: readonly MonitoredService[];
}

/**
 * Returns a server's monitoring status: unreachable if its network name is unavailable, or critical if a
 * monitored service is not running (E-72).
 */
export function getEvsMonitoringStatus(world: World, evs: ExchangeVirtualServer): EvsMonitoringStatus {
  const stopped = listMonitoredServices(evs).filter(
    (service) => !isMonitoredServiceRunning(world, evs, service),
  );
  const name = findEvsResource(world, evs, 'Network Name');
  const owner = world.entities.group[evs.group]?.owner;
  const isReachable =
    owner !== undefined &&
    isNodeOperational(world, owner) &&
    name !== undefined &&
    resourceState(world, name.id) === 'Online';
  if (!isReachable) return { state: 'unreachable', stopped };
  return { state: stopped.length === 0 ? 'available' : 'critical', stopped };
}
