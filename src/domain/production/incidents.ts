import { hours, type QueuedEvent } from '#kernel';
import type { FaultKind } from '../core/faults.ts';
import { rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { faultSpecs, findAffectedObjectName } from '../run/faults/fault-specs.ts';
import { listInjectedFaults, recordInjectedFault } from '../run/faults/injected-faults.ts';
import type { FaultOnTarget } from '../run/faults/possible-faults.ts';
import { faultTargetSets } from '../run/faults/target-sets.ts';
import type { YearFaultKind } from './event-kinds.ts';
import { yearFaultTargets } from './event-pool.ts';
import { listHardwareFailures } from './hardware-failures.ts';
import { INSPECTION_MS } from './repair-tickets.ts';
import { selectByRoll, selectEvenly } from './weighted-choice.ts';
import type { OutsideFailure, YearIncident } from './world.ts';
import { getYear, updateYear } from './year-state.ts';

/** The time from a predictive failure until the drive fails, unless it has been replaced [SIM]. */
const DRIVE_WARNING_MS = hours(10 * 24);

/** Whether the fault suits its target, and the target does not have it already. */
export function canOccur(world: World, { fault, target }: FaultOnTarget): boolean {
  const hit = findAffectedObjectName(world, fault, target);
  const { appliesTo, isTargetReady, healed } = faultSpecs[fault];
  return (
    hit !== null &&
    appliesTo?.(world, hit) !== false &&
    isTargetReady?.(world, hit) !== false &&
    healed(world, hit)
  );
}

/** Whether the target has had no hardware or site failure so far. Only power can fail twice. */
export function isFirstFailure(world: World, { fault, target }: FaultOnTarget): boolean {
  const hit = findAffectedObjectName(world, fault, target);
  const isAlike = (kind: FaultKind) => kind === fault || target.kind === 'part';
  return (
    fault === 'utility' || !listInjectedFaults(world).some((one) => one.hit === hit && isAlike(one.faultKind))
  );
}

/** Lists the targets on which a software fault can occur now. */
export const listPossibleFaults = (world: World, fault: YearFaultKind): readonly FaultOnTarget[] =>
  yearFaultTargets[fault](world)
    .map((target) => ({ fault, target }))
    .filter((one) => canOccur(world, one));

/** Injects a fault and returns its incident's ID. With `durationMs`, it ends without a repair. */
export function beginIncident(
  tx: Tx,
  failure: FaultOnTarget | undefined,
  origin: Pick<YearIncident, 'source'> & Partial<Pick<YearIncident, 'proposal' | 'follows'>>,
  durationMs?: number,
): string | undefined {
  if (failure === undefined || !canOccur(tx.world, failure)) return undefined;
  const { fault: faultKind, target } = failure;
  const hit = findAffectedObjectName(tx.world, faultKind, target) ?? '';
  const id = `incident:${getYear(tx.world).incidents.length + 1}`;
  const incident = { id, proposal: null, ...origin, diagnosis: null, isExplained: false };
  const cause = { kind: 'fault', fault: id } as const;
  updateYear(tx, ({ incidents }) => ({ incidents: [...incidents, incident] }));
  recordInjectedFault(tx, { id, faultKind, target, hit });
  tx.scheduleInjection('faults', { type: 'INJECT', fault: id, faultKind, hit, target }, 0, cause);
  if (durationMs !== undefined) {
    if (origin.source === 'vendor')
      tx.emit('year.vendorService', id, { hit, hours: durationMs / hours(1) }, 'warning');
    else tx.emit('year.outsideFailure', id, { hit }, 'warning');
    tx.scheduleInjection('year', { type: 'FAULT_ENDS', faultKind, hit }, durationMs, cause);
  }
  if (origin.source === 'hardware') tx.schedule('year', { type: 'INSPECTION', id }, INSPECTION_MS);
  if (faultKind === 'predictive') tx.schedule('year', { type: 'DRIVE_FAILS', part: hit }, DRIVE_WARNING_MS);
  return id;
}

export function endOutsideFailure(tx: Tx, { faultKind, hit }: QueuedEvent): void {
  faultSpecs[faultKind as FaultKind].heal?.(tx, String(hit));
  tx.emit('year.outsideFailureEnded', String(hit), { hit: String(hit) });
}

/** Returns the time at which the current power or site failure ends, if there is one. */
export const findOutsideFailureEnd = ({ queue }: World): number | undefined =>
  queue.find(({ to, event }) => to === 'year' && event.type === 'FAULT_ENDS')?.at;

export function failWornDrive(tx: Tx, event: QueuedEvent): void {
  const part = String(event.part);
  if (faultSpecs.predictive.isPresent?.(tx.world, part) === true)
    beginIncident(tx, { fault: 'part', target: { kind: 'part', part } }, { source: 'hardware' });
}

/** A part that has already failed passes its turn to the others. */
export function failHardware(tx: Tx, roll: number): void {
  const candidates = listHardwareFailures(tx.world);
  const drawn = selectByRoll(candidates, roll);
  const isPossible = (one: FaultOnTarget) => canOccur(tx.world, one) && isFirstFailure(tx.world, one);
  const failure = drawn && isPossible(drawn) ? drawn : selectByRoll(candidates.filter(isPossible), roll);
  beginIncident(tx, failure && { fault: failure.fault, target: failure.target }, { source: 'hardware' });
}

/** Returns the name of one of the building's power feeds. */
export const selectFeed = (world: World, roll: number): string | undefined =>
  selectEvenly(
    rows(world, 'device').filter(({ deviceKind }) => deviceKind === 'powerFeed'),
    roll,
  )?.name;

export const toFeedFailure = (device = ''): FaultOnTarget => ({
  fault: 'utility',
  target: { kind: 'device', device },
});

export function failOutside(tx: Tx, { source, durationMs }: OutsideFailure, roll: number): void {
  const site = selectEvenly(faultTargetSets.sites(tx.world), roll);
  const failure =
    source === 'power'
      ? toFeedFailure(selectFeed(tx.world, roll))
      : site && { fault: 'site' as const, target: site };
  beginIncident(tx, failure, { source }, durationMs);
}
