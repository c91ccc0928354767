import { listClusterNodes } from '../../cluster/members.ts';
import type { FaultSpec } from '../../core/fault-spec.ts';
import { clusterConsoles, computerTargetKinds, nodeIdFromTargetName } from '../../core/fault-spec.ts';
import { findNodeByName, rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { isWindowsRunning } from '../../windows/computers.ts';
import { hasOffloadingProblem } from '../../windows/node-software.ts';
import { installExchangeServicePack } from '../commands/install-exchange-service-pack.ts';
import { listNonOrphanedEvss } from '../exchange-resources.ts';
import { canRunExchangeVersion } from '../versions.ts';

const setupCommand = (node: string) => ({ type: 'installExchangeServicePack', node, pack: 2 }) as const;

const canStartSetup = (world: World, node: string): boolean =>
  installExchangeServicePack.query(world, setupCommand(node)).ok;

/**
 * Someone installs Exchange Service Pack 2 on one node and does not continue (F2-27). On the active node,
 * Setup also interrupts the EVS (F2-28). There is no effect where Setup would refuse to run.
 */
const partialUpdateFault: FaultSpec = {
  hits: computerTargetKinds,
  targets: 'computers',
  handbookPage: 'service-packs',
  consoles: ['exchange-service-pack'],
  appliesTo: canStartSetup,
  inject(tx, node) {
    if (canStartSetup(tx.world, node)) installExchangeServicePack.execute(tx, setupCommand(node));
  },
  healed: (world) =>
    listClusterNodes(world).every(
      (node) =>
        node.exchange === null || listNonOrphanedEvss(world).every((evs) => canRunExchangeVersion(node, evs)),
    ),
  findManualRepair: () => 'finishUpdate',
};

/** A virus scanner that is not cluster-aware is installed. The quorum disk can no longer leave the node (F2-25). */
const filterDriverFault: FaultSpec = {
  hits: computerTargetKinds,
  targets: 'computers',
  handbookPage: 'node-software',
  consoles: [...clusterConsoles, 'services', 'add-remove-programs'],
  isForMembersOnly: true,
  repairResult: 'restartNode',
  inject(tx, hit) {
    const id = nodeIdFromTargetName(tx.world, hit);
    tx.patch('node', id, { virusScanner: 'running' });
    tx.emit('scanner.installed', id, { node: hit });
  },
  heal(tx, hit) {
    const node = findNodeByName(tx.world, hit);
    if (node?.virusScanner !== undefined) tx.patch('node', node.id, { virusScanner: 'uninstalled' });
  },
  healed: (world, hit) => findNodeByName(world, hit)?.virusScanner === undefined,
  findManualRepair: (world, hit) =>
    findNodeByName(world, hit)?.virusScanner === 'uninstalled' ? 'restartNode' : undefined,
};

/** A node has received Windows SP2, whose offloading the network driver of these servers mishandles (F2-26). */
const offloadingFault: FaultSpec = {
  hits: computerTargetKinds,
  targets: 'computers',
  handbookPage: 'node-software',
  consoles: [...clusterConsoles, 'network-connections', 'add-remove-programs'],
  isForMembersOnly: true,
  repairResult: 'restartNode',
  inject(tx, hit) {
    const {
      offloading: _off,
      servicePackAfterRestart: _pending,
      ...node
    } = tx.get('node', nodeIdFromTargetName(tx.world, hit));
    tx.put('node', node.id, { ...node, servicePack: 2 });
    tx.setSurroundings({ hasOutdatedNicDriver: true });
    if (node.servicePack !== 2)
      tx.emit('windows.servicePackInstalled', node.id, { node: node.name, pack: 2 });
  },
  heal(tx, hit) {
    const node = findNodeByName(tx.world, hit);
    if (node !== undefined) tx.patch('node', node.id, { offloading: node.offloading ?? 'offAfterRestart' });
  },
  healed: (world, hit) => !hasOffloadingProblem(world, nodeIdFromTargetName(world, hit)),
  findManualRepair: (world, hit) =>
    findNodeByName(world, hit)?.offloading === 'offAfterRestart' ? 'restartNode' : undefined,
};

const listExchangeNodes = (world: World) =>
  listClusterNodes(world).filter(({ exchange }) => exchange !== null);

/** No node has restarted for months, and the store's virtual memory is fragmented on all of them (F2-31). */
const memoryFragmentedFault: FaultSpec = {
  hits: ['cluster'],
  targets: 'cluster',
  handbookPage: 'node-software',
  consoles: [...clusterConsoles, 'task-manager'],
  appliesTo: (world) => listNonOrphanedEvss(world).length > 0,
  latentFailure: 'store.outOfMemory',
  inject(tx) {
    for (const { id, name } of listExchangeNodes(tx.world).filter((node) =>
      isWindowsRunning(tx.world, node.id),
    )) {
      tx.patch('node', id, { memoryFragmented: true });
      tx.emit('store.memoryFragmented', id, { node: name }, 'warning');
    }
  },
  healed: (world) => listClusterNodes(world).every(({ memoryFragmented }) => memoryFragmented !== true),
  findManualRepair: () => 'restartNodes',
};

function listNodesWithoutMta(world: World) {
  const mta = rows(world, 'resource').find(
    ({ resourceType }) => resourceType === 'Microsoft Exchange Message Transfer Agent',
  );
  return mta === undefined
    ? []
    : listExchangeNodes(world).filter(({ id }) => id !== world.entities.group[mta.group]?.owner);
}

/** A monitoring tool reports that the MTA is stopped on a node. That is by design, so nothing needs repair (F2-64). */
const mtaAlertFault: FaultSpec = {
  hits: ['cluster'],
  targets: 'cluster',
  handbookPage: 'node-software',
  consoles: ['cluster-administrator', 'services'],
  appliesTo: (world) => listNodesWithoutMta(world).length > 0,
  inject(tx) {
    const [node] = listNodesWithoutMta(tx.world);
    if (node !== undefined) tx.emit('monitoring.mtaStopped', node.id, { node: node.name }, 'warning');
  },
  healed: () => true,
};

/** Faults that software on a node causes. */
export const softwareFaults = {
  partialUpdate: partialUpdateFault,
  filterDriver: filterDriverFault,
  offloading: offloadingFault,
  memoryFragmented: memoryFragmentedFault,
  mtaAlert: mtaAlertFault,
};
