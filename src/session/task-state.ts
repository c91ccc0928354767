import { type Device, type DomainEvent, listWeaknessesSince, type World } from '#domain';
import * as select from '#domain/selectors';
import type { PropertyValue, TaskSubject } from '#levels';

/** The properties of an object that a performance task can check. */
export type TaskState = Readonly<Record<string, PropertyValue>>;

/** Describes the object with the given name, or returns undefined if it does not exist. The task began at `start`. */
type Describe = (world: World, name: string, start: World) => TaskState | undefined;

const namesOf = (table: Readonly<Record<string, { readonly name: string }>>, ids: readonly string[]) =>
  ids.map((id) => table[id]?.name ?? '');

const nameOf = (table: Readonly<Record<string, { readonly name: string }>>, id: string | null | undefined) =>
  table[id ?? '']?.name ?? '';

/** Whether an event has occurred for an object since the task started. */
const hasOccurred = ({ events }: World, type: DomainEvent['type'], subject: string): boolean =>
  events.some((event) => event.at >= 0 && event.type === type && event.subject === subject);

const users: Describe = (world, name) => {
  const servers = select.listServices(world).filter((one) => name === '' || select.sameName(one.name, name));
  return {
    interrupted: servers.some(({ id }) => select.lostUserMsForEvs(world, id) > 0),
    connected: servers.length > 0 && servers.every((one) => select.getServiceImpact(world, one).users === 0),
  };
};

const cluster: Describe = (world) =>
  world.cluster === null
    ? undefined
    : {
        nodes: select.listClusterNodes(world).map(({ name }) => name),
        networkPriority: namesOf(world.entities.network, world.cluster.networkPriority),
        quorumResource: nameOf(world.entities.resource, world.cluster.quorumResource),
        quorumLog: world.cluster.quorumLog.state,
        startMode: world.cluster.startMode,
      };

const node: Describe = (world, name) => {
  const row = select.findNodeByName(world, name);
  if (row === undefined) return undefined;
  const asrSet = select.findLatestAsrSet(row);
  return {
    state: select.nodeState(world, row.id),
    groups: select.rows(world, 'group').flatMap((one) => (one.owner === row.id ? [one.name] : [])),
    imap4Service: select.startTypeOf(row, 'IMAP4Svc'),
    pop3Service: select.startTypeOf(row, 'POP3Svc'),
    serviceAccountIsAdministrator: select.isServiceAccountLocalAdmin(world, row),
    missingServiceRights: select.missingClusterServiceRights(world, row),
    asrMedia: asrSet?.media ?? '',
    asrContents: asrSet?.contents ?? [],
    asrFloppy: asrSet?.floppy ?? false,
  };
};

const group: Describe = (world, name) => {
  const row = select.findGroupByName(world, name);
  if (row === undefined) return undefined;
  const { failback, antiAffinityClasses: classes } = row;
  const preferredOwners = namesOf(world.entities.node, row.preferredOwners);
  const sharesClass = (other: typeof row) =>
    other !== row && other.antiAffinityClasses.some((one) => classes.includes(one));
  return {
    state: select.groupState(world, row),
    owner: select.getGroupOwnerName(world, row),
    interrupted: select
      .listGroupResources(world, row)
      .some(({ id }) => hasOccurred(world, 'resource.stateChanged', id)),
    preferredOwners,
    firstPreferredOwner: preferredOwners[0] ?? '',
    possibleOwners: namesOf(world.entities.node, select.listGroupPossibleOwners(world, row)),
    failback: failback.kind === 'window' ? `${failback.from}-${failback.to}` : failback.kind,
    failoverThreshold: row.failoverThreshold,
    avoids: select.rows(world, 'group').flatMap((other) => (sharesClass(other) ? [other.name] : [])),
    resources: select.listGroupResources(world, row).map((one) => one.name),
  };
};

/** A resource that the candidate creates can have any name, so it is identified by its type. */
const resource: Describe = (world, name) => {
  const row =
    select.rows(world, 'resource').find(({ resourceType }) => resourceType === name) ??
    select.findResourceByName(world, name);
  return (
    row && {
      state: select.resourceState(world, row.id),
      group: nameOf(world.entities.group, row.group),
      dependsOn: namesOf(world.entities.resource, row.dependsOn),
      possibleOwners: namesOf(world.entities.node, row.possibleOwners),
      restartAction: row.restartAction,
      restartThreshold: row.restartThreshold,
    }
  );
};

const network: Describe = (world, name) => {
  const row = select.findNetworkByName(world, name);
  return row && { role: row.role };
};

/** The name is the adapter's port, such as `NODE1/nic2`, because the connection can be renamed. */
const connection: Describe = (world, name) => {
  const row = select.rows(world, 'nic').find(({ port }) => select.sameName(port, name));
  if (row === undefined) return undefined;
  const { address, mask, gateway, dns, registerInDns, netbios } = row;
  return { address, mask, gateway, dns, registerInDns, netbios, enabled: row.disabled !== true };
};

/** The name is the disk number in Disk Management. */
const disk: Describe = (world, name) => {
  const row = select.rows(world, 'disk').find(({ number }) => String(number) === name);
  if (row === undefined) return undefined;
  const clustered = select.findDiskResource(world, row.id);
  return {
    fileSystem: row.volume?.fileSystem ?? '',
    letter: row.volume?.letter ?? '',
    group: nameOf(world.entities.group, clustered?.group),
    state: clustered === undefined ? '' : select.resourceState(world, clustered.id),
    possibleOwners: namesOf(world.entities.node, clustered?.possibleOwners ?? []),
  };
};

const evs: Describe = (world, name) => {
  const row = select.findEvsByName(world, name);
  return (
    row && {
      administrativeGroup: row.administrativeGroup,
      routingGroup: row.routingGroup,
      dataDirectory: row.dataDirectory,
      smtpLogDirectory: select.protocolSettings(row, 'smtp').logDirectory ?? '',
    }
  );
};

/** The name has the form `EVS1/First Storage Group`. */
const storageGroup: Describe = (world, name) => {
  const [serverName = '', groupName = ''] = name.split('/');
  const server = select.findEvsByName(world, serverName);
  const row = server && select.findStorageGroupByName(server, groupName);
  return (
    row && {
      logPath: row.logPath,
      databases: row.stores.map(({ database }) => database),
      mounted: row.stores.every((store) => !select.isKeptDismounted(world, store)),
    }
  );
};

const account: Describe = (world, name) => {
  const row = select.findAccountByName(world, name);
  return (
    row && {
      groups: select.domainAdministratorGroupsOf(row),
      exchangeRole: select.exchangeRoleOf(world, row.name) ?? 'none',
      administers: select
        .rows(world, 'node')
        .flatMap((one) => (select.isLocalAdministrator(world, one, row.name) ? [one.name] : [])),
    }
  );
};

/** How long a drain takes in the simulation. */
const DRAIN_MS = 60_000;

/** Whether the host or one of its ports was closed without being drained first (B-23 to B-26). */
function hasDroppedConnections({ events }: World, host: string): boolean {
  let drainedAt = Number.POSITIVE_INFINITY;
  for (const { type, subject, at, data } of events) {
    if (at < 0 || subject !== host || (type !== 'nlb.hostControlled' && type !== 'nlb.portControlled'))
      continue;
    const { action } = data;
    if (action === 'drainstop' || action === 'drain') drainedAt = Math.min(drainedAt, at + DRAIN_MS);
    else if (action === 'start' || action === 'enable') drainedAt = Number.POSITIVE_INFINITY;
    else if (at < drainedAt) return true;
  }
  return false;
}

const nlbHost: Describe = (world, name) => {
  const host = select.findNlbHostByName(world, name);
  if (world.nlb === undefined || host === undefined) return undefined;
  return {
    status: select.nlbHostStatus(world, world.nlb, host),
    droppedConnections: hasDroppedConnections(world, host.node),
    httpsPercent: Math.round(100 * select.hostTrafficShare(world, world.nlb, host, select.OWA_PORT)),
  };
};

/** The name is a TCP port number. */
const nlbPort: Describe = ({ nlb, entities }, name) => {
  if (nlb === undefined) return undefined;
  const rule = select.findRuleForTcpPort(nlb, Number(name));
  return {
    filtering: rule?.filtering ?? '',
    affinity: rule?.affinity ?? '',
    hosts: namesOf(entities.node, select.hostsForPort(nlb, Number(name))),
  };
};

/** Returns the name of the device at the other end of each working data cable. */
const listLinkedDevices = (world: World, row: Device): readonly string[] =>
  select.listDevicePorts(world, row).flatMap(({ id }) => {
    const cable = select.findCableAtPort(world, id);
    if (cable === undefined || cable.cableKind === 'power' || select.portLinkState(world, id) !== 'up')
      return [];
    return nameOf(world.entities.device, world.entities.port[select.getOtherEnd(cable, id)]?.device);
  });

const device: Describe = (world, name) => {
  const row = select.findDeviceByName(world, name);
  if (row === undefined) return undefined;
  const isFaulty = (part: select.Part) => ['Failed', 'Absent'].includes(select.getPartState(world, part));
  return {
    unit: row.unit,
    on: select.isDeviceOn(world, row.id),
    interrupted: hasOccurred(world, 'device.poweredOff', row.id),
    powerSources: select.listPowerSourcesOf(world, row).map((source) => source.name),
    linkedTo: listLinkedDevices(world, row),
    faultyParts: select
      .listDeviceParts(world, row)
      .filter(isFaulty)
      .map(({ slot }) => slot),
  };
};

/** The name is the number of the disk that the set provides. */
const raidSet: Describe = (world, name) => {
  const row = select.listRaidDisks(world).find(({ number }) => String(number) === name);
  return (
    row && {
      state: select.getRaidState(world, row),
      interrupted: hasOccurred(world, 'raid.failed', row.id),
    }
  );
};

const room: Describe = (world, _name, start) => ({
  newWeaknesses: listWeaknessesSince(start, world).map(({ weakness }) => weakness),
});

export const describeBySubject = {
  users,
  cluster,
  node,
  group,
  resource,
  network,
  connection,
  disk,
  evs,
  storageGroup,
  account,
  nlbHost,
  nlbPort,
  device,
  raidSet,
  room,
} satisfies Record<TaskSubject, Describe>;
