import type { Command, World } from '#domain';
import {
  computerState,
  eventsSinceRunStart,
  getRaidState,
  getSparesCart,
  hasPower,
  hasPowerButton,
  isKeptDismounted,
  isWindowsRunning,
  listClusterNodes,
  listRaidDisks,
  nodeState,
  rows,
} from '#domain/selectors';
import { listMovedCables, listUnpluggedCables, reconnect, returnCable } from './cable-repairs.ts';
import {
  completeRestore,
  listPendingRestores,
  listUnusableDisks,
  needsRestore,
  prepareDisk,
  restoreFromBackup,
} from './database-repairs.ts';
import { networkRepairs } from './network-repairs.ts';
import { findPulledPart, restorePart } from './part-repairs.ts';
import { issue, type Repair, send } from './procedure.ts';
import {
  findStoreTarget,
  listLogMoves,
  listStoppedDevices,
  listStoppedGroups,
  listStoreTargets,
  startGroups,
  toStartCommand,
} from './restore-service.ts';

/** Something that keeps the system from working, whether a fault, a colleague or the trainee caused it. */
interface DamageSpec {
  /** Returns the names of the affected objects. */
  readonly list: (world: World) => readonly string[];
  readonly repair: Repair;
}

const toNames = (list: readonly { readonly name: string }[]) => list.map(({ name }) => name);

/** Returns a repair of a store, which must still exist. */
const onStore =
  (
    repair: (world: World, target: ReturnType<typeof listStoreTargets>[number]) => ReturnType<Repair>,
  ): Repair =>
  (world, store) => {
    const target = findStoreTarget(world, store);
    return target === undefined ? issue(world) : repair(world, target);
  };

/** A LUN comes back with its data if its drives are back (HW-7). Otherwise, it must be created again. */
const repairLun: Repair = function* (world, lun) {
  const latest = yield { type: 'enableArrayDisk', disk: Number(lun) };
  return latest === world ? yield { type: 'replaceArrayDisk', disk: Number(lun) } : latest;
};

/** The kinds of damage, from the power and the cables up to the stores, because each layer needs the ones below. */
export const damageSpecs = {
  partPulled: {
    list: (world) =>
      getSparesCart(world).removed.flatMap(({ from }) => (findPulledPart(world, from) ? from : [])),
    repair: restorePart,
  },
  cableUnplugged: {
    list: (world) => listUnpluggedCables(world, eventsSinceRunStart(world.events)).map(({ from }) => from),
    repair: reconnect,
  },
  breakerTripped: {
    list: (world) => toNames(rows(world, 'device').filter(({ tripped }) => tripped)),
    repair: send((_, device) => ({ type: 'resetBreaker', device })),
  },
  deviceOff: {
    // A server needs its storage and its domain controller when it starts.
    list: (world) =>
      toNames(
        listStoppedDevices(world)
          .filter((device) => hasPowerButton(device) && !device.broken && hasPower(world, device.id))
          .toSorted((a, b) => Number(a.deviceKind === 'server') - Number(b.deviceKind === 'server')),
      ),
    repair: send((_, device) => ({ type: 'pressPowerButton', device })),
  },
  serverHung: {
    list: (world) =>
      toNames(
        rows(world, 'node').filter(
          ({ id, systemDisk }) => computerState(world, id) === 'hung' && !systemDisk,
        ),
      ),
    repair: (world, device) =>
      issue(world, { type: 'holdPowerButton', device }, { type: 'pressPowerButton', device }),
  },
  connectionDisabled: {
    list: (world) => rows(world, 'nic').flatMap(({ disabled, port }) => (disabled ? port : [])),
    repair: networkRepairs.adapterDisconnected,
  },
  lunFailed: {
    list: (world) =>
      listRaidDisks(world).flatMap((disk) =>
        getRaidState(world, disk) === 'Failed' ? String(disk.number) : [],
      ),
    repair: repairLun,
  },
  diskUnusable: {
    list: (world) => listUnusableDisks(world).map(({ resource }) => resource.name),
    repair: prepareDisk,
  },
  diskDynamic: {
    // L-31: The Cluster service cannot manage a dynamic disk.
    list: (world) => rows(world, 'disk').flatMap(({ dynamic, number }) => (dynamic ? String(number) : [])),
    repair: (world, number) => {
      const node = rows(world, 'node').find(({ id }) => isWindowsRunning(world, id))?.name ?? '';
      const disk = Number(number);
      return issue(
        world,
        { type: 'deleteVolume', node, disk },
        { type: 'convertDisk', node, disk, to: 'basic' },
      );
    },
  },
  nodeStopped: {
    list: (world) =>
      toNames(
        listClusterNodes(world).filter(
          ({ id }) => isWindowsRunning(world, id) && nodeState(world, id) === 'Down',
        ),
      ),
    repair: send((world, node): Command => {
      const command = toStartCommand(world, node);
      const needsLog = command.type === 'startClusterService' && world.cluster?.quorumLog.state !== 'good';
      return needsLog ? { ...command, switches: '/resetquorumlog' } : command;
    }),
  },
  groupStopped: {
    list: (world) => toNames(listStoppedGroups(world)),
    repair: (world, name) =>
      startGroups(
        world,
        listStoppedGroups(world).filter((group) => group.name === name),
      ),
  },
  logDriveFull: {
    list: (world) =>
      toNames(rows(world, 'evs').filter(({ storageGroups }) => storageGroups.some(({ halted }) => halted))),
    repair: (world) => issue(world, ...listLogMoves(world)),
  },
  restorePending: {
    list: (world) => listPendingRestores(world).map(({ store }) => store),
    repair: completeRestore,
  },
  databaseLost: {
    list: (world) =>
      listStoreTargets(world).flatMap((one) => (needsRestore(world, one) ? one.store.name : [])),
    repair: onStore(restoreFromBackup),
  },
  storeDismounted: {
    list: (world) =>
      listStoreTargets(world).flatMap((one) =>
        isKeptDismounted(world, one.store) && !needsRestore(world, one) ? one.store.name : [],
      ),
    repair: onStore((world, { fields }) => issue(world, { type: 'mountStore', ...fields })),
  },
  cableMoved: { list: (world) => listMovedCables(world).map(({ from }) => from), repair: returnCable },
} satisfies Record<string, DamageSpec>;

export type DamageKind = keyof typeof damageSpecs;

export const damageKinds = Object.keys(damageSpecs) as readonly DamageKind[];
