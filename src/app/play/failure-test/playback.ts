import type { RelatedHardware } from '#cluster-view';
import { advanceWorldTo, nextEventAt, type World } from '#domain';
import {
  findCableAtPort,
  findDeviceByName,
  findDiskByLetterOrMountPath,
  findPart,
  listSiteDevices,
} from '#domain/selectors';
import { minutes, ms } from '#kernel';
import { type FailedPart, injectFailure, simulateAftermath, sortTrials, type Trial } from '#session';

/** The smallest step of the playback, in simulated time. */
export const STEP_MS = 1000;
/** The playback starts this long before the failure, to show the part while it still works. */
export const LEAD_IN_MS = 12 * STEP_MS;
/** After the last change, an outage that lasts is played to its end in this many steps. */
const LASTING_STEPS = 30;
/** The playback looks at least this far ahead for changes, such as a failover that no user notices. */
const MIN_AFTERMATH_MS = minutes(10);

/** A trial as a function of the time since its failure. */
export interface Playback {
  readonly lengthMs: number;
  worldAt(elapsedMs: number): World;
  /** Returns the next time to show. Periods in which nothing happens pass faster. */
  stepFrom(elapsedMs: number): number;
}

/** @param fork the world in which the trial ran */
export function createPlayback(fork: World, trial: Trial): Playback {
  const failed = injectFailure(fork, trial);
  const outageEndMs = Math.max(0, ...trial.outages.map((one) => one.startsAfterMs + one.durationMs));
  const settledMs =
    simulateAftermath(failed, fork.now + Math.max(outageEndMs, MIN_AFTERMATH_MS)).now - fork.now;
  const lengthMs = Math.ceil(Math.max(outageEndMs, settledMs, STEP_MS) / STEP_MS) * STEP_MS;
  let latest = failed;
  const worldAt = (elapsedMs: number): World => {
    if (elapsedMs < 0) return fork;
    const at = ms(fork.now + elapsedMs);
    latest = advanceWorldTo(latest.now <= at ? latest : failed, at);
    return latest;
  };
  const stepFrom = (elapsedMs: number): number => {
    if (elapsedMs < 0) return elapsedMs + STEP_MS;
    const world = worldAt(elapsedMs);
    const idleMs = (nextEventAt(world) ?? world.now) - world.now;
    const stepMs = elapsedMs < settledMs ? idleMs / 3 : (lengthMs - settledMs) / LASTING_STEPS;
    return Math.min(lengthMs, elapsedMs + Math.max(1, Math.floor(stepMs / STEP_MS)) * STEP_MS);
  };
  return { lengthMs, worldAt, stepFrom };
}

/** Returns the hardware to highlight for a part. A pulled cable disappears, so its two devices are included. */
export function findPartHardware(world: World, part: FailedPart): RelatedHardware {
  if (part.kind === 'cable') {
    const devices = [part.from, part.to].flatMap((port) => world.entities.port[port]?.device ?? []);
    return { devices, cables: [findCableAtPort(world, part.from)?.id ?? []].flat() };
  }
  if (part.kind === 'part') return { devices: [findPart(world, part.name)?.device ?? []].flat(), cables: [] };
  if (part.kind === 'site')
    return { devices: listSiteDevices(world, part.name).map(({ id }) => id), cables: [] };
  const device =
    part.kind === 'disk'
      ? findDiskByLetterOrMountPath(world, part.letter)?.array
      : findDeviceByName(world, part.name)?.id;
  return { devices: device === undefined ? [] : [device], cables: [] };
}

const MAX_HIGHLIGHTS = 5;

/** Selects the trials that summarize a test: the worst of each kind of part, worst first. */
export function listHighlights(trials: readonly Trial[]): readonly Trial[] {
  const getKind = ({ part }: Trial): string => {
    if (part.kind === 'device') return part.deviceKind;
    return part.kind === 'part' ? part.partKind : part.kind;
  };
  const sorted = sortTrials(trials);
  const worst = sorted.filter((trial) => sorted.find((one) => getKind(one) === getKind(trial)) === trial);
  // The sequence ends with a failure that the cluster handles, if there is one.
  const handled = worst.find(({ recovered }) => recovered);
  const first = worst.slice(0, MAX_HIGHLIGHTS);
  return handled === undefined || first.includes(handled) ? first : [...first.slice(0, -1), handled];
}
