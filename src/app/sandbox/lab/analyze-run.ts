import { MIN_LAB_DEADLINE_MS } from '#authoring';
import {
  type Clue,
  type FaultKind,
  faultSpecs,
  findAffectedObjectName,
  type PortId,
  type World,
} from '#domain';
import {
  canTraineeRepair,
  isSwitchOrHub,
  isWindowsRunning,
  listFaultComponents,
  listIncidentComponents,
  rows,
} from '#domain/selectors';
import { DAY_MS, MINUTE_MS, ms } from '#kernel';
import type { Session } from '#session';
import { type ActiveFault, findLogEntry, isFaultPresent, listActiveFaults } from '#session';
import { findFaultClues } from './fault-clues.ts';

/** The time between the present and the start of the lab, in which the latest fault shows its symptoms. */
export const SETTLE_MS = 20 * MINUTE_MS;
/** A level cannot start during an operation. This limits the wait for one, such as a long database repair. */
const MAX_SETTLE_MS = DAY_MS;

/** A fault that trainees can diagnose and repair. */
export interface LabCause {
  readonly fault: ActiveFault;
  /** The name of the affected object. */
  readonly hit: string;
  readonly components: readonly string[];
  readonly clues: readonly Clue[];
}

/** An active fault that cannot be graded. `reason` is a key under `ungraded` in `lab.json`. */
export interface UngradedFault {
  readonly fault: ActiveFault;
  readonly reason: 'clearsAutomatically' | 'noRepair' | 'noSymptoms' | 'noComponent';
}

/** The lab that a sandbox run would become. */
export interface RunAnalysis {
  /** A copy of the run, advanced to the start of the lab. */
  readonly session: Session;
  /** The world before the first graded fault, which trainees must restore. */
  readonly healthy: World;
  readonly causes: readonly LabCause[];
  readonly ungraded: readonly UngradedFault[];
}

const worldOf = (session: Session): World => session.frame().world;
const copyOf = (session: Session): Session => session.fork(worldOf(session).now);
const isBusy = (world: World): boolean => rows(world, 'job').some(({ state }) => state === 'running');
export const needsRepair = (world: World, fault: FaultKind, hit: string): boolean =>
  isFaultPresent(world, fault, hit) && !faultSpecs[fault].healed(world, hit);

/** The maximum number of components that a level can declare for a cause. */
const MAX_COMPONENTS = 10;

/** Lists the faulty components that the incident report offers. */
function listDeclarableComponents(
  world: World,
  { fault, target }: ActiveFault,
  hit: string,
): readonly string[] {
  const offered = listIncidentComponents(world).map(({ name }) => name);
  return listFaultComponents(world, fault, target.kind, hit)
    .filter((name) => offered.includes(name))
    .slice(0, MAX_COMPONENTS);
}

/**
 * Returns the name of the object whose state shows that a fault is repaired. For a cable, that is not the end at
 * a switch or hub, because trainees can reconnect it to any free port there.
 */
function findRepairTarget(world: World, { id, fault, target }: ActiveFault): string {
  const hit = findAffectedObjectName(world, fault, target) ?? '';
  const isSwitchPort = (name: string) => {
    const port = world.entities.port[name as PortId];
    const device = port && world.entities.device[port.device];
    return port?.portKind !== 'inlet' && device !== undefined && isSwitchOrHub(device);
  };
  if (fault !== 'cable' || !isSwitchPort(hit)) return hit;
  const ends = world.events.flatMap(({ type, data, cause }) =>
    type === 'cable.disconnected' && cause.kind === 'fault' && cause.fault === id ? [data.from, data.to] : [],
  );
  return ends.find((end) => !isSwitchPort(end)) ?? hit;
}

/** Decides which of a run's active faults can become the causes of a lab. Does not change the run. */
export function analyzeRun(run: Session): RunAnalysis {
  const present = worldOf(run);
  const session = settle(run);
  const start = worldOf(session);
  const unattended = copyOf(session);
  unattended.advanceTo(ms(start.now + MIN_LAB_DEADLINE_MS));
  const causes: LabCause[] = [];
  const ungraded: UngradedFault[] = [];
  let healthy = present;
  for (const fault of listActiveFaults(present)) {
    const hit = findRepairTarget(present, fault);
    if (![start, worldOf(unattended)].every((world) => needsRepair(world, fault.fault, hit))) {
      ungraded.push({ fault, reason: 'clearsAutomatically' });
      continue;
    }
    const before = findWorldBefore(run, fault.id);
    const clues = findFaultClues(run.level, { id: fault.id, fault: fault.fault, hit, before, start });
    const components = listDeclarableComponents(start, fault, hit);
    if (!canTraineeRepair(start, fault.fault, hit)) ungraded.push({ fault, reason: 'noRepair' });
    else if (components.length === 0) ungraded.push({ fault, reason: 'noComponent' });
    else if (clues.length === 0) ungraded.push({ fault, reason: 'noSymptoms' });
    else {
      causes.push({ fault, hit, components, clues });
      if (before.events.length < healthy.events.length) healthy = before;
    }
  }
  return { session, healthy, causes, ungraded };
}

/** Lists the servers that have been stopped since before the first graded fault. No objective restores them. */
export const listUngradedStoppedServers = ({ healthy, session }: RunAnalysis): readonly string[] =>
  rows(healthy, 'node')
    .filter(({ id }) => !isWindowsRunning(healthy, id) && !isWindowsRunning(worldOf(session), id))
    .map(({ name }) => name);

/** Advances a copy of the run to a full minute at which the symptoms have appeared and no operation is running. */
function settle(run: Session): Session {
  const session = copyOf(run);
  const from = Math.ceil(worldOf(run).now / MINUTE_MS) * MINUTE_MS;
  for (let waited = SETTLE_MS; waited <= MAX_SETTLE_MS; waited += SETTLE_MS) {
    const wasBusy = isBusy(worldOf(session));
    session.advanceTo(ms(from + waited));
    // An operation that has only just finished might still be running on another seed.
    if (!wasBusy && !isBusy(worldOf(session))) break;
  }
  return session;
}

/** Returns the world just before a fault was injected. The fault's ID ends with its position in the log. */
function findWorldBefore(run: Session, faultId: string): World {
  const copy = copyOf(run);
  const seq = Number(faultId.split(':').at(-1));
  // A fault from before an upgrade of the rules is no longer in the log.
  if (findLogEntry(run, seq)?.command.type === 'injectFault') copy.takeBack(seq);
  else copy.rewindTo(ms(0));
  return worldOf(copy);
}
