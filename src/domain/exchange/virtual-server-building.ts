import { isSystemAttendant, MTA_TYPE } from '../cluster/resource-types/exchange-type-names.ts';
import { addResource } from '../cluster/resources/add-resource.ts';
import { ensureComputerObject, findComputerObjectProblem } from '../cluster/resources/computer-objects.ts';
import { resourceState } from '../cluster/states.ts';
import type { Group, Resource, ResourceTypeName } from '../cluster/world.ts';
import type { ResourceId } from '../core/ids.ts';
import { findEvsByName, rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { canReachDomainController } from '../windows/network.ts';
import { createDatabaseFile } from './databases/database-sizes.ts';
import { queueDefaultBackup } from './databases/default-backup.ts';
import { queueOnlineMaintenance } from './databases/online-maintenance.ts';
import { startStore } from './databases/store-actions.ts';
import { findEvsInGroup, listNonOrphanedEvss } from './exchange-resources.ts';
import { createInitialStorageGroups } from './new-stores.ts';
import { putStorageGroups } from './store-updates.ts';
import { storesOf } from './stores.ts';
import type { ExchangeVirtualServer, InitialMailboxLayout } from './world.ts';

/** A resource that is created automatically with the System Attendant. */
interface Instance {
  readonly resourceType: ResourceTypeName;
  /** The resource name without its ` - (EVS)` suffix. */
  readonly name: string;
  readonly under: 'attendant' | 'store';
}

/** The Exchange 2003 resources, in creation order (E-12 to E-17, KB314266). */
const instances: readonly Instance[] = [
  {
    resourceType: 'Microsoft Exchange Information Store',
    name: 'Exchange Information Store Instance',
    under: 'attendant',
  },
  {
    resourceType: 'Microsoft Exchange Message Transfer Agent',
    name: 'Exchange Message Transfer Agent Instance',
    under: 'attendant',
  },
  {
    resourceType: 'Microsoft Exchange Routing Service',
    name: 'Exchange Routing Service Instance',
    under: 'attendant',
  },
  { resourceType: 'Microsoft Search Service Instance', name: 'Exchange MS Search Instance', under: 'store' },
  {
    resourceType: 'Microsoft Exchange SMTP Server Instance',
    name: 'SMTP Virtual Server Instance',
    under: 'attendant',
  },
  {
    resourceType: 'Microsoft Exchange HTTP Server Instance',
    name: 'Exchange HTTP Virtual Server Instance',
    under: 'attendant',
  },
];

/**
 * The Exchange 2000 resources. All four protocols are created, and each depends on the store (E-16 to E-19,
 * Z-7, Z-8).
 */
const exchange2000Instances: readonly Instance[] = [
  ...instances.map(
    (instance): Instance =>
      /SMTP|HTTP/.test(instance.resourceType) ? { ...instance, under: 'store' } : instance,
  ),
  {
    resourceType: 'Microsoft Exchange POP3 Server Instance',
    name: 'Exchange POP3 Virtual Server Instance',
    under: 'store',
  },
  {
    resourceType: 'Microsoft Exchange IMAP4 Server Instance',
    name: 'Exchange IMAP4 Virtual Server Instance',
    under: 'store',
  },
];

/**
 * Creates the remaining Exchange resources for a new System Attendant and registers the EVS in Active
 * Directory. Only one MTA is created per cluster (E-13, E-30, L-19).
 */
export function provisionEvs(tx: Tx, attendant: Resource, group: Group, networkName: string): void {
  const hasMta = rows(tx.world, 'resource').some((row) => row.resourceType === MTA_TYPE);
  const { version, servicePack } = tx.world.entities.node[group.owner]?.exchange ?? {};
  let store: ResourceId = attendant.id;
  for (const { resourceType, name, under } of version === undefined ? instances : exchange2000Instances) {
    if (resourceType === MTA_TYPE && hasMta) continue;
    const id = addResource(tx, {
      name: `${name} - (${networkName})`,
      resourceType,
      group: group.id,
      dependsOn: [under === 'store' ? store : attendant.id],
      possibleOwners: attendant.possibleOwners,
      parameters: {},
    });
    if (resourceType === 'Microsoft Exchange Information Store') store = id;
  }
  const orphan = findEvsByName(tx.world, networkName);
  if (orphan === undefined) addServer(tx, attendant, group, networkName);
  else reuseServer(tx, orphan, attendant, group);
  const id = orphan?.id ?? `evs:${networkName}`;
  if (version === undefined) enableKerberos(tx, attendant, group, networkName);
  else tx.patch('evs', id, { version });
  // A server object that is reused keeps a later service pack, because it cannot be downgraded (Y-7).
  if (servicePack !== undefined && servicePack > (orphan?.servicePack ?? 0))
    tx.patch('evs', id, { servicePack });
}

/**
 * Exchange 2003 enables Kerberos for the name of a new server (E-39c). A name that is online gets its computer
 * object immediately. If that is not possible, the name reports the problem at its next start [SIM].
 */
function enableKerberos(tx: Tx, { dependsOn }: Resource, { owner }: Group, networkName: string): void {
  for (const id of dependsOn) {
    const { parameters } = tx.get('resource', id);
    if (parameters.networkName !== networkName || parameters.requireKerberos === true) continue;
    tx.patch('resource', id, { parameters: { ...parameters, requireKerberos: true } });
    const name = tx.get('resource', id);
    const isReady = resourceState(tx.world, id) === 'Online' && canReachDomainController(tx.world, owner);
    if (isReady && findComputerObjectProblem(tx.world, name) === null) ensureComputerObject(tx, name);
  }
}

function addServer(tx: Tx, { parameters }: Resource, group: Group, name: string): void {
  const id = `evs:${name}` as const;
  const layout = mailboxesFor(tx.world, name);
  clearAbandonedMailboxes(tx);
  tx.put('evs', id, {
    id,
    name,
    group: group.id,
    administrativeGroup: parameters.administrativeGroup ?? '',
    routingGroup: parameters.routingGroup ?? '',
    dataDirectory: parameters.dataDirectory ?? '',
    users: layout.users,
    storageGroups: createInitialStorageGroups(tx.world, name, parameters.dataDirectory ?? '', layout),
    backupPolicy: layout.backupPolicy ?? tx.world.backupPolicy,
    backups: [],
    backupSchedules: [],
    looseFiles: [],
    tapeFailed: false,
    lowSpaceDisks: [],
    inServiceSince: null,
  });
  for (const { store } of storesOf(tx.get('evs', id))) startStore(tx, store);
  queueDefaultBackup(tx, tx.get('evs', id));
  queueOnlineMaintenance(tx, id);
  tx.emit('evs.created', id, { evs: name, group: group.name });
}

/**
 * Reuses an orphaned Active Directory object. The server keeps its mailboxes, administrative group and
 * routing group (A-17, E-70).
 */
function reuseServer(
  tx: Tx,
  { version: _old, ...orphan }: ExchangeVirtualServer,
  { parameters }: Resource,
  group: Group,
): void {
  const { id, name } = orphan;
  const dataDirectory = parameters.dataDirectory ?? '';
  const storageGroups = orphan.storageGroups.map(({ halted: _halted, surplus: _surplus, ...one }) => one);
  tx.put('evs', id, { ...orphan, group: group.id, dataDirectory, storageGroups });
  tx.emit('evs.reused', id, { evs: name, group: group.name });
}

/**
 * Returns the mailboxes that the level defines for this server name. Otherwise, the first server gets
 * `mailUsers` and later ones get none. Abandoned servers are ignored.
 */
function mailboxesFor(world: World, name: string): InitialMailboxLayout {
  const known = world.mailboxes[name];
  const others = rows(world, 'evs').filter(
    (row) => world.mailboxes[row.name] === undefined && !isAbandoned(world, row),
  );
  return known ?? { users: others.length === 0 ? world.mailUsers : 0, storageGroups: 1 };
}

/** Whether the EVS never entered service and only its Active Directory object remains. */
function isAbandoned(world: World, { id, inServiceSince }: ExchangeVirtualServer): boolean {
  return inServiceSince === null && listNonOrphanedEvss(world).every((other) => other.id !== id);
}

/** Clears the default mailboxes of abandoned servers, because a new server receives them instead. */
function clearAbandonedMailboxes(tx: Tx): void {
  for (const row of rows(tx.world, 'evs'))
    if (row.users > 0 && tx.world.mailboxes[row.name] === undefined && isAbandoned(tx.world, row))
      putStorageGroups(
        tx,
        row,
        row.storageGroups.map((one) => ({
          ...one,
          stores: one.stores.map((store) => ({
            ...store,
            mailboxes: 0,
            corruptMailboxes: [],
            file: store.file && createDatabaseFile(tx.world.now),
          })),
        })),
      );
}

/** The placeholder group ID of an EVS whose resources have been deleted. */
const NO_GROUP = 'grp:' as const;

/**
 * If the deleted resource is a System Attendant, detaches its EVS from the group. The Active Directory object
 * remains (E-70).
 */
export function orphanEvsDirectoryObject(tx: Tx, resource: Resource): void {
  const evs = isSystemAttendant(resource) ? findEvsInGroup(tx.world, { id: resource.group }) : undefined;
  if (evs !== undefined) tx.patch('evs', evs.id, { group: NO_GROUP });
}
