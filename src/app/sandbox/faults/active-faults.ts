import {
  type FaultKind,
  type FaultOnTarget,
  type FaultTarget,
  faultSpecs,
  findAffectedObjectName,
  type World,
} from '#domain';
import {
  computerState,
  findCableAtPort,
  findDeviceByName,
  findDiskByLetter,
  findEvsByName,
  findFileProblem,
  findNodeByName,
  getStoreDismountReason,
  listDevicePorts,
  storesOf,
} from '#domain/selectors';

/** An injected fault that is still in effect. */
export interface ActiveFault extends FaultOnTarget {
  /** The ID under which the fault appears as the cause of events. */
  readonly id: string;
}

/** Resolves a computer name or a device name to its device. */
export function findTargetDevice(world: World, hit: string) {
  const node = findNodeByName(world, hit);
  return node === undefined ? findDeviceByName(world, hit) : world.entities.device[node.device];
}

type Presence = (world: World, hit: string) => boolean;

/**
 * The engine counts these faults as repaired only when the target works again. The target can also be down
 * for an unrelated reason, so the panel checks for the fault's own effect instead.
 */
const presenceChecks: Partial<Record<FaultKind, Presence>> = {
  // Windows restarts the service automatically, so there is nothing to repair.
  serviceCrash: () => false,
  // The engine does not distinguish a destroyed RAID set from a disk that has failed for another reason.
  raidFailure: (world, hit) => findDiskByLetter(world, hit)?.destroyed === true,
  // Any dismounted store keeps the engine from counting this fault as repaired.
  storeLeftDismounted(world, hit) {
    const evs = findEvsByName(world, hit);
    if (evs === undefined) return false;
    return storesOf(evs).some(
      (placed) =>
        getStoreDismountReason(world, evs, placed) === 'dismounted' &&
        placed.store.filesMissing !== true &&
        findFileProblem(world, evs, placed) === null,
    );
  },
  hang(world, hit) {
    const node = findNodeByName(world, hit);
    return node !== undefined && computerState(world, node.id) === 'hung';
  },
  power(world, hit) {
    const device = findTargetDevice(world, hit);
    const ports = device === undefined ? [] : listDevicePorts(world, device);
    return ports.every(
      ({ id, portKind }) => portKind !== 'inlet' || findCableAtPort(world, id) === undefined,
    );
  },
};

/** Whether the named object currently shows the effect of a fault. */
export function isFaultPresent(world: World, fault: FaultKind, hit: string): boolean {
  return presenceChecks[fault]?.(world, hit) ?? !faultSpecs[fault].healed(world, hit);
}

/** Builds a target from the name in a `fault.struck` event. */
function toTarget(world: World, fault: FaultKind, hit: string): FaultTarget {
  const [defaultKind] = faultSpecs[fault].hits;
  const kind = fault === 'power' && findNodeByName(world, hit) === undefined ? 'device' : defaultKind;
  if (kind === 'cluster') return { kind };
  return (kind === 'disk' ? { kind, letter: hit } : { kind, [kind]: hit }) as FaultTarget;
}

/** Lists the faults in effect, oldest first. Reads events, because an upgrade of the rules resets the log. */
export function listActiveFaults(world: World): readonly ActiveFault[] {
  const latest = new Map<string, ActiveFault>();
  for (const event of world.events) {
    if (event.type !== 'fault.struck') continue;
    const { fault: id, hit } = event.data;
    const fault = event.data.faultKind as FaultKind;
    const target = toTarget(world, fault, hit);
    if (findAffectedObjectName(world, fault, target) !== null && isFaultPresent(world, fault, hit))
      latest.set(`${fault}:${hit}`, { id, fault, target });
  }
  return [...latest.values()];
}

/** Whether the failed system disk has been replaced. Only the user can then restore or reinstall Windows. */
export function isAwaitingWindows(world: World, { fault, target }: FaultOnTarget): boolean {
  const node = target.kind === 'node' ? findNodeByName(world, target.node) : undefined;
  return fault === 'systemDisk' && node?.systemDisk === 'blank';
}

/** Whether a driver has been removed or reconfigured, which takes effect only when the node restarts. */
function isAwaitingRestart(world: World, { fault, target }: FaultOnTarget): boolean {
  const node = target.kind === 'node' ? findNodeByName(world, target.node) : undefined;
  if (fault === 'filterDriver') return node?.virusScanner === 'uninstalled';
  return fault === 'offloading' && node?.offloading === 'offAfterRestart';
}

type ManualRepair = 'recoverDatabase' | 'finishUpdate' | 'diskReplaced' | 'restartNode' | 'restartNodes';

const manualRepairs: Partial<Record<FaultKind, ManualRepair>> = {
  badPage: 'recoverDatabase',
  storeDamaged: 'recoverDatabase',
  partialUpdate: 'finishUpdate',
  memoryFragmented: 'restartNodes',
};

/** Returns the work that the user must carry out to remove the fault, or undefined if the panel can repair it. */
export function findManualRepair(world: World, fault: FaultOnTarget): ManualRepair | undefined {
  if (isAwaitingWindows(world, fault)) return 'diskReplaced';
  return isAwaitingRestart(world, fault) ? 'restartNode' : manualRepairs[fault.fault];
}
