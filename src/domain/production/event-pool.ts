import { listGroupResources } from '../cluster/resources/resources.ts';
import type { FaultTarget } from '../core/faults.ts';
import { type Row, rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { faultTargetSets } from '../run/faults/target-sets.ts';
import type { ProposalId } from '../run/incident/proposal.ts';
import type { YearFaultKind } from './event-kinds.ts';

type ListTargets = (world: World) => readonly FaultTarget[];

export const listEvsGroups = (world: World) =>
  rows(world, 'evs').flatMap(({ group }) => world.entities.group[group] ?? []);

/** Whether someone has asked for a resource of the group to be online, even if it has not begun to start. */
export const isWantedOnline = (world: World, group: Row<'group'>): boolean =>
  listGroupResources(world, group).some(({ wantOnline }) => wantOnline);

const activeNodes: ListTargets = (world) =>
  listEvsGroups(world).map(({ owner }) => ({ kind: 'node', node: world.entities.node[owner]?.name ?? '' }));

const evsResources =
  (type: string): ListTargets =>
  (world) =>
    listEvsGroups(world)
      .flatMap((group) => listGroupResources(world, group).find((one) => one.resourceType === type) ?? [])
      .map(({ name }) => ({ kind: 'resource', resource: name }));

const { cluster, virtualServers, domainControllers } = faultTargetSets;

/** The possible targets of each software fault. */
export const yearFaultTargets = {
  hang: activeNodes,
  serviceCrash: activeNodes,
  filterDriver: activeNodes,
  offloading: activeNodes,
  webHang: ({ frontEnds = [] }) => frontEnds.map((node) => ({ kind: 'node', node })),
  controllerRestart: domainControllers,
  dnsServer: cluster,
  firewall: cluster,
  memoryFragmented: cluster,
  passwordChanged: cluster,
  staleRecord: evsResources('Network Name'),
  staticWins: evsResources('Network Name'),
  objectDeleted: evsResources('Network Name'),
  letterTaken: evsResources('Physical Disk'),
  backEndSsl: virtualServers,
  dataDriveFull: virtualServers,
  oldServer: virtualServers,
  storeLeftDismounted: virtualServers,
  tapeDrive: virtualServers,
} as const satisfies Record<YearFaultKind, ListTargets>;

/**
 * The changes that a colleague can propose. A good change prevents its fault, and any other causes it.
 * A change request ignores `isGood`, because its own facts decide.
 */
export const proposalSpecs = {
  networkDriver: { isGood: true, fault: 'offloading' },
  protectObjects: { isGood: true, fault: 'objectDeleted' },
  cleanTapeDrive: { isGood: true, fault: 'tapeDrive' },
  dynamicWins: { isGood: true, fault: 'staticWins' },
  resetPassword: { isGood: false, fault: 'passwordChanged' },
  blockRpc: { isGood: false, fault: 'firewall' },
  desktopScanner: { isGood: false, fault: 'filterDriver' },
  usbDisk: { isGood: false, fault: 'letterTaken' },
  dismountPublicStore: { isGood: false, fault: 'storeLeftDismounted' },
  startOldServer: { isGood: false, fault: 'oldServer' },
  requireSsl: { isGood: false, fault: 'backEndSsl' },
} as const satisfies Record<ProposalId, { readonly isGood: boolean; readonly fault: YearFaultKind }>;
