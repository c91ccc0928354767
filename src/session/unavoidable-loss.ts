import {
  buildScoreReport,
  type DowntimeCauseRow,
  type FailoverTest,
  listFailoverTests,
  rows,
  type World,
} from '#domain';
import { serializeCanonical } from '#kernel';
import type { CompiledLevel } from '#levels';
import { findWeaknessesBeforeOutages } from './counterfactual/existing-weaknesses.ts';
import { replayWithFixes } from './counterfactual/replay-with-fixes.ts';
import { canStartLevel, getInitialWorld } from './initial-world.ts';
import { runScriptOnWorld } from './play-script.ts';
import type { Session } from './session-types.ts';

/** The result of playing the reference solution on one seed. */
interface ReferenceResult {
  readonly lostUserMs: number;
  /** Downtime during detection and failover for each fault, in user-milliseconds. */
  readonly automatic: ReadonlyMap<string, number>;
  readonly met: ReadonlyMap<string, string>;
  readonly tries: readonly FailoverTest[];
}

const referenceCache = new WeakMap<CompiledLevel, Map<number, ReferenceResult | null>>();

const sumOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);

/** Whether the downtime was spent on automatic recovery, rather than waiting for an administrator. */
export const isAutomatic = ({ kind }: DowntimeCauseRow): boolean =>
  kind === 'detection' || kind === 'failover';

/** Totals downtime by fault, in user-milliseconds. */
function sumLossByFault(causes: readonly DowntimeCauseRow[]): ReadonlyMap<string, number> {
  const losses = new Map<string, number>();
  for (const { cause, userMs } of causes)
    if (cause.kind === 'fault') losses.set(cause.fault, (losses.get(cause.fault) ?? 0) + userMs);
  return losses;
}

/**
 * Describes the circumstances of each fault: its target, and the node on which each group last came online.
 */
function getFaultCircumstances({ events }: World): ReadonlyMap<string, string> {
  const owners: Record<string, string> = {};
  const met = new Map<string, string>();
  for (const { type, data } of events) {
    if (type === 'group.online') owners[data.group] = data.node;
    if (type === 'fault.struck') met.set(data.fault, serializeCanonical({ hit: data.hit, owners }));
  }
  return met;
}

/**
 * Returns the faults after which the same EVS failed over more than once. This indicates that its owner
 * settings sent it to a node that could not host it.
 */
function findRepeatedFailovers(world: World): ReadonlySet<string> {
  const groups = rows(world, 'evs').map(({ group }) => group);
  const sent = new Set<string>();
  const found = new Set<string>();
  for (const { type, subject, cause } of world.events) {
    if (type !== 'group.failingOver' || cause.kind !== 'fault' || !groups.some((id) => id === subject))
      continue;
    const key = `${cause.fault} ${subject}`;
    if (sent.has(key)) found.add(cause.fault);
    sent.add(key);
  }
  return found;
}

const scoreWithoutPar = (world: World, { horizonMs }: CompiledLevel) =>
  buildScoreReport(world, { horizonMs, floorUserMs: null });

/**
 * Plays the reference solution and caches the result by seed. Returns null if it does not complete the level.
 */
function getReferenceResult(level: CompiledLevel, seed: number): ReferenceResult | null {
  const known = referenceCache.get(level) ?? new Map<number, ReferenceResult | null>();
  referenceCache.set(level, known);
  const cached = known.get(seed);
  if (cached !== undefined) return cached;
  const { world } = runScriptOnWorld(getInitialWorld(level, seed), level.reference, level.setup.deadlineMs);
  const { outcome, lostUserMs, causes } = scoreWithoutPar(world, level);
  const reference =
    outcome === 'won'
      ? {
          lostUserMs,
          automatic: sumLossByFault(causes.filter(isAutomatic)),
          met: getFaultCircumstances(world),
          tries: listFailoverTests(world),
        }
      : null;
  known.set(seed, reference);
  return reference;
}

/**
 * Returns the test failovers for which par is raised. In addition to the reference solution's tests, each EVS
 * may be moved once and moved back.
 */
export function listTestsCoveredByPar(session: Session): readonly FailoverTest[] {
  const { level, seed } = session;
  const known = (canStartLevel(level, seed) ? getReferenceResult(level, seed)?.tries : null) ?? [];
  const tries = listFailoverTests(session.frame().world);
  return [...new Set(tries.map(({ evs }) => evs))].flatMap((evs) => {
    const ofServer = (list: readonly FailoverTest[]) => list.filter((one) => one.evs === evs);
    const extra = ofServer(tries).slice(ofServer(known).length);
    return extra.slice(0, extra[1]?.to === extra[0]?.from ? 2 : 1);
  });
}

/**
 * Computes par in user-milliseconds, or null if it is unknown. Par is the reference solution's downtime on
 * this seed, plus an allowance for test failovers before the first fault. If a fault occurred in different
 * circumstances, par also accounts for the time that automatic recovery would take there without any
 * weaknesses.
 */
function unavoidableLossUnderCurrentRules(session: Session): number | null {
  const { level, seed } = session;
  const reference = canStartLevel(level, seed) ? getReferenceResult(level, seed) : null;
  if (reference === null) return null;
  const { world } = session.frame();
  const allowance = sumOf(listTestsCoveredByPar(session).map(({ userMs }) => userMs));
  const changedFaults = [...getFaultCircumstances(world)].filter(
    ([fault, met]) => allowance > 0 || reference.met.get(fault) !== met,
  );
  if (changedFaults.length === 0) return reference.lostUserMs + allowance;
  // Leave immediate failback unchanged. Fixing it would put the groups on different nodes and change what the
  // fault affects.
  const existingWeaknesses = findWeaknessesBeforeOutages(session, 'fault').filter(
    ({ weakness }) => weakness !== 'failbackAtOnce',
  );
  const { causes } = scoreWithoutPar(
    existingWeaknesses.length === 0 ? world : replayWithFixes(session, existingWeaknesses),
    level,
  );
  const automaticLoss = sumLossByFault(causes.filter(isAutomatic));
  const manualLoss = sumLossByFault(causes.filter((line) => !isAutomatic(line)));
  const repeatedFailovers = findRepeatedFailovers(world);
  const changes = changedFaults.map(([fault]) => {
    const change = (automaticLoss.get(fault) ?? 0) - (reference.automatic.get(fault) ?? 0);
    if (repeatedFailovers.has(fault)) return 0;
    return manualLoss.has(fault) ? Math.max(0, change) : change;
  });
  return reference.lostUserMs + Math.max(0, allowance + sumOf(changes));
}

/**
 * Returns the run's par in user-milliseconds, or null if it is unknown. A migrated run gets the higher of the
 * old and new values, because its outage could have occurred under either rules version.
 */
export function unavoidableLoss(session: Session): number | null {
  const current = unavoidableLossUnderCurrentRules(session);
  const original = session.base?.criteria?.floorUserMs ?? null;
  return original === null ? current : Math.max(original, current ?? 0);
}
