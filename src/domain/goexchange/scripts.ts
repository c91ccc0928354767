import { addDelay, minutes, type SimTime } from '#kernel';
import type { World } from '../core/world.ts';
import { databaseMb } from '../exchange/stores.ts';
import type { MessageStore } from '../exchange/world.ts';
import type { ComputerNode } from '../windows/world.ts';
import { findDesignatedEvs, findStoresByName, listJobStoreNames } from './agents.ts';
import type { MaintenanceJob, MaintenancePhase, MaintenanceRun, MaintenanceScript } from './world.ts';

/** The maintenance scripts for Exchange 2003, with the most common first (GX-17 to GX-20). */
export const maintenanceScriptIds = ['preventive', 'errorCorrection', 'mta', 'report'] as const;

/** The intervals at which a schedule can repeat (GX-6). */
export const repeatIntervals = ['day', 'week', 'month'] as const;

const phasesByScript: Readonly<Record<MaintenanceScript, readonly MaintenancePhase[]>> = {
  preventive: ['check', 'services', 'dismount', 'correct', 'defragment', 'correctAgain', 'mount'],
  errorCorrection: ['check', 'services', 'dismount', 'correct', 'mount'],
  mta: ['check', 'services', 'mta'],
  report: ['check', 'services', 'dismount', 'diagnose', 'mount'],
};

const REFERENCE_STORE_MB = 20 * 1024;

/**
 * Phase durations in minutes, either `fixed` or per 20 GB of data (GX-26 to GX-32). The values for `diagnose`
 * and `mta` are assumptions [SIM].
 */
const phaseMinutes: Readonly<
  Record<MaintenancePhase, { readonly fixed?: number; readonly bySize?: number }>
> = {
  check: { fixed: 1 },
  services: { fixed: 1 },
  dismount: { fixed: 2 },
  diagnose: { bySize: 80 },
  correct: { bySize: 120 },
  defragment: { bySize: 240 },
  correctAgain: { bySize: 90 },
  mta: { fixed: 15 },
  mount: { fixed: 2 },
};

/** Returns the end time of each phase for a script that starts on these stores at `from`. */
export function computePhaseEndTimes(
  script: MaintenanceScript,
  stores: readonly MessageStore[],
  from: SimTime,
): MaintenanceRun['phases'] {
  const sizeMb = stores.reduce((sum, store) => sum + databaseMb(store), 0);
  let endsAt = from;
  return phasesByScript[script].map((phase) => {
    const { fixed = 0, bySize = 0 } = phaseMinutes[phase];
    endsAt = addDelay(endsAt, minutes(fixed + Math.round((bySize * sizeMb) / REFERENCE_STORE_MB)));
    return { phase, endsAt };
  });
}

/** Returns the time at which a run ends if it is not interrupted. */
export function maintenanceEndTime({
  phases,
  startedAt,
}: Pick<MaintenanceRun, 'phases' | 'startedAt'>): SimTime {
  return phases.at(-1)?.endsAt ?? startedAt;
}

/** Estimates how long a job would take now and how many users would lose mailbox access (GX-35). */
export function estimateMaintenanceImpact(
  world: World,
  node: ComputerNode,
  job: Pick<MaintenanceJob, 'script' | 'only'>,
): { readonly takesMs: number; readonly users: number } {
  const evs = findDesignatedEvs(world, node);
  const stores = findStoresByName(evs, listJobStoreNames(evs, job));
  const phases = computePhaseEndTimes(job.script, stores, world.now);
  return {
    takesMs: maintenanceEndTime({ phases, startedAt: world.now }) - world.now,
    users: stores.reduce((sum, { mailboxes }) => sum + mailboxes, 0),
  };
}
