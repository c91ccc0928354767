import { addDelay, ms, type SimTime } from '#kernel';
import { resourceChartId } from '../../core/charts.ts';
import type { NodeId } from '../../core/ids.ts';
import { rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { isAddressInUse } from '../../windows/address-conflicts.ts';
import { exceedsKerberosSkew } from '../../windows/clock.ts';
import { isServiceInstalled } from '../../windows/installed-services.ts';
import {
  canReachDomainController,
  isValidMask,
  isValidUnicastAddress,
  nicHasLink,
} from '../../windows/network.ts';
import { portsOfNic } from '../../windows/nic-teams.ts';
import { findVolumeLock } from '../../windows/volume-locks.ts';
import { findNicOnNetwork, interfaceState, isInterfaceIsolated } from '../connectivity.ts';
import type { Resource, ResourceProcessFault } from '../world.ts';
import { findMissingRequirement, getResourceConfig } from './completeness.ts';
import { findComputerObject, findComputerObjectProblem } from './computer-objects.ts';
import { findRegistrationProblem } from './name-registration.ts';
import { findPathOrShareProblem } from './program-checks.ts';
import type { ResourceDll } from './resource-dll.ts';
import { getTypePollIntervals, isSystemAttendant } from './resource-types.ts';
import { findDiskProblem } from './volume-checks.ts';

/** A problem code, or null if the check passed. */
type Problem = string | null;

function addressProblem(world: World, resource: Resource, owner: NodeId): Problem {
  const network =
    resource.parameters.network === undefined
      ? undefined
      : world.entities.network[resource.parameters.network];
  if (!isValidUnicastAddress(resource.parameters.address ?? '')) return 'addressInvalid'; // V-15
  if (!isValidMask(resource.parameters.mask ?? '')) return 'maskInvalid'; // V-15
  if (network === undefined) return 'networkMissing';
  const nic = findNicOnNetwork(world, owner, network);
  if (nic === undefined || portsOfNic(nic).every((port) => world.entities.port[port]?.broken === true))
    return 'adapterInvalid'; // V-15
  if (!nicHasLink(world, nic) || isInterfaceIsolated(world, owner, network)) return 'interfaceFailed';
  if (
    resource.parameters.address !== undefined &&
    isAddressInUse(world, resource.parameters.address, resource.id)
  )
    return 'duplicateAddress';
  return null;
}

/**
 * Checks a name's computer object. Without a domain controller, the name of an existing EVS starts with its
 * stored password [SIM], so that the System Attendant reports the missing directory (O-59).
 */
function objectProblem(world: World, resource: Resource, owner: NodeId): Problem {
  if (canReachDomainController(world, owner)) return findComputerObjectProblem(world, resource);
  const hasPassword =
    rows(world, 'resource').some((other) => other.group === resource.group && isSystemAttendant(other)) &&
    findComputerObject(world, resource.parameters.networkName ?? '') !== undefined;
  return resource.parameters.requireKerberos === true && !hasPassword ? 'noDirectory' : null; // V-48
}

/** Checks whether a Network Name resource can come online (F-22, F-23, R-58). */
function nameProblem(world: World, resource: Resource, owner: NodeId): Problem {
  if (world.entities.node[owner]?.actsAsSystem === false) return 'rightMissing'; // F-26
  const { requireKerberos = false } = resource.parameters;
  const problem = objectProblem(world, resource, owner);
  if (problem !== null) return problem;
  const node = world.entities.node[owner];
  if (requireKerberos && node !== undefined && exceedsKerberosSkew(node)) return 'clockSkewed'; // F-31
  return findRegistrationProblem(world, resource);
}

/** Checks that a Generic Service resource names an installed service. A missing name is reported separately. */
function serviceProblem(world: World, { parameters: { serviceName } }: Resource, owner: NodeId): Problem {
  const node = world.entities.node[owner];
  if (serviceName === undefined || node === undefined) return null;
  return isServiceInstalled(world, node, serviceName) ? null : 'serviceMissing';
}

/** The cluster cannot open a volume that `chkdsk /f` or a format operation has locked (H-11). */
function lockProblem(world: World, { parameters }: Resource): Problem {
  return findVolumeLock(world, parameters.disk) === undefined ? null : 'volumeLocked';
}

const onlineChecks: ResourceDll['onlineChecks'] = {
  'IP Address': addressProblem,
  'Network Name': nameProblem,
  'Physical Disk': (world, resource, owner) =>
    findDiskProblem(world, resource, owner) ?? lockProblem(world, resource),
  'File Share': findPathOrShareProblem,
  'Print Spooler': findPathOrShareProblem,
  'Generic Application': findPathOrShareProblem,
  'Generic Service': serviceProblem,
  'Generic Script': findPathOrShareProblem,
};

/**
 * Returns the problem that would prevent the resource from coming online on `owner`, or null. `dll` can be null
 * for the cluster's own resource types.
 */
export function findOnlineBlocker(
  world: World,
  resource: Resource,
  owner: NodeId,
  dll: ResourceDll | null,
): Problem {
  const { behaviour } = resource;
  const name = world.entities.node[owner]?.name ?? '';
  if (behaviour?.online === 'fails' || behaviour?.onlineOn?.includes(name) === false) return 'scripted';
  const check = onlineChecks[resource.resourceType] ?? dll?.onlineChecks[resource.resourceType];
  const problem = check?.(world, resource, owner) ?? null;
  if (problem !== null) return problem;
  const missing = findMissingRequirement(getResourceConfig(world, resource));
  if (missing === null) return null;
  return missing.reason === 'parameter.missing' ? 'parameterMissing' : 'dependencyMissing';
}

/** A problem with an online resource and the time at which the cluster will detect it. */
export interface PredictedHealthFailure {
  readonly problem: string;
  readonly noticedAt: SimTime;
}

/**
 * Whether the type signals failures to the Resource Monitor instead of being polled with LooksAlive (R-36,
 * E-40).
 */
function signalsFailures({ resourceType }: Resource): boolean {
  return resourceType.startsWith('Microsoft ');
}

/** Returns the resource's polling intervals, defaulting to those of its type. */
function pollIntervalsOf(world: World, { resourceType, looksAliveMs, isAliveMs }: Resource) {
  const ofType = getTypePollIntervals(world, resourceType);
  return {
    looksAliveMs: looksAliveMs ?? ofType.looksAliveMs,
    isAliveMs: isAliveMs ?? ofType.isAliveMs,
  };
}

/**
 * Returns the time of the next poll, counting from when the resource came online. A poll detects a fault that
 * occurs at exactly the same time.
 */
function nextPoll(world: World, resource: Resource, everyMs: number): SimTime {
  const since =
    world.now - Number(world.charts[resourceChartId(resource.id)]?.context.onlineSince ?? world.now);
  return addDelay(world.now, ms(since === 0 ? everyMs : (everyMs - (since % everyMs)) % everyMs));
}

/**
 * Returns when a health check will detect the fault, or null if none ever will. Windows Server 2003 waits
 * indefinitely for a hung resource.
 */
function faultDetectionTime(world: World, resource: Resource, ailment: ResourceProcessFault): SimTime | null {
  const { timing } = world;
  const { looksAliveMs, isAliveMs } = pollIntervalsOf(world, resource);
  const signals = signalsFailures(resource);
  if (ailment.kind === 'crashed') return signals ? world.now : nextPoll(world, resource, looksAliveMs); // E-45, R-38
  if (ailment.kind === 'sick')
    return nextPoll(world, resource, ailment.seenBy === 'isAlive' || signals ? isAliveMs : looksAliveMs);
  if (!signals) return null;
  const limit = resource.hangLimitMs ?? timing.isAliveTimeoutMs;
  const firstMiss = Math.ceil(ailment.since / timing.exchangeHealthMs) * timing.exchangeHealthMs; // E-41
  return ms(firstMiss + limit); // E-42
}

/**
 * Whether a health check could currently fail: the resource has a process fault, or is an IP address or disk,
 * whose checks depend on external conditions.
 */
export function canCurrentlyFailHealthCheck({ ailment, resourceType }: Resource): boolean {
  return ailment !== null || resourceType === 'IP Address' || resourceType === 'Physical Disk';
}

/**
 * Returns the first problem that an online resource's health checks will detect, or null if there is none.
 */
export function predictHealthFailure(
  world: World,
  resource: Resource,
  owner: NodeId,
): PredictedHealthFailure | null {
  if (!canCurrentlyFailHealthCheck(resource)) return null;
  const { timing } = world;
  const { ailment } = resource;
  const found: PredictedHealthFailure[] = [];
  // Maintenance mode suspends a disk's health checks (C-4), but its reservation is still renewed.
  if (ailment !== null && resource.maintenance !== true) {
    const noticedAt = faultDetectionTime(world, resource, ailment);
    if (noticedAt !== null) found.push({ problem: ailment.kind, noticedAt });
  }
  if (resource.resourceType === 'IP Address') {
    const problem = onlineAddressProblem(world, resource, owner);
    const noticedAt = nextPoll(world, resource, pollIntervalsOf(world, resource).looksAliveMs);
    if (problem !== null) found.push({ problem, noticedAt });
  }
  if (resource.resourceType === 'Physical Disk') {
    const lost = findDiskProblem(world, resource, owner) !== null;
    const noticedAt = nextPoll(world, resource, timing.reservationMs);
    if (lost) found.push({ problem: 'reservationLost', noticedAt }); // Q-14, F-14
    const problem = resource.maintenance === true ? null : lockProblem(world, resource);
    if (problem !== null)
      found.push({
        problem,
        noticedAt: nextPoll(world, resource, pollIntervalsOf(world, resource).isAliveMs),
      });
  }
  return found.toSorted((a, b) => a.noticedAt - b.noticedAt)[0] ?? null;
}

/**
 * Returns why an online IP address fails: its network or adapter is gone (I-3), the interface is Failed
 * (W-18, W-20), or another computer has the address. An Unreachable interface is not a failure (W-19).
 */
function onlineAddressProblem(world: World, { parameters }: Resource, owner: NodeId): Problem {
  const { network, address = '' } = parameters;
  const row = network === undefined ? undefined : world.entities.network[network];
  if (row === undefined) return 'networkMissing';
  if (findNicOnNetwork(world, owner, row) === undefined) return 'adapterInvalid';
  if (interfaceState(world, owner, row.id) === 'Failed') return 'interfaceFailed';
  return world.surroundings.foreignAddresses.includes(address) ? 'duplicateAddress' : null; // F-21
}
