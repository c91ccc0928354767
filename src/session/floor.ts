import { type CauseLine, rows, scoreReport, type Try, triesOf, type World } from '#domain';
import { canonical } from '#kernel';
import type { CompiledLevel } from '#levels';
import { playScript } from './play-script.ts';
import type { Session } from './session-types.ts';
import { playMended } from './spared/play-mended.ts';
import { stoodBeforeOutages } from './spared/stood.ts';
import { canStart, startWorld } from './start-world.ts';

/** The result of playing the reference solution on one seed. */
interface Reference {
  readonly lostUserMs: number;
  /** Downtime during detection and failover for each fault, in user-milliseconds. */
  readonly automatic: ReadonlyMap<string, number>;
  readonly met: ReadonlyMap<string, string>;
  readonly tries: readonly Try[];
}

const references = new WeakMap<CompiledLevel, Map<number, Reference | null>>();

const sumOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);

/** Whether the downtime was spent on automatic recovery, rather than waiting for an administrator. */
const isAutomatic = ({ kind }: CauseLine): boolean => kind === 'detection' || kind === 'failover';

/** Totals downtime by fault, in user-milliseconds. */
function byFault(causes: readonly CauseLine[]): ReadonlyMap<string, number> {
  const losses = new Map<string, number>();
  for (const { cause, userMs } of causes)
    if (cause.kind === 'fault') losses.set(cause.fault, (losses.get(cause.fault) ?? 0) + userMs);
  return losses;
}

/**
 * Describes the circumstances of each fault: its target, and the node on which each group last came online.
 */
function metBy({ events }: World): ReadonlyMap<string, string> {
  const owners: Record<string, string> = {};
  const met = new Map<string, string>();
  for (const { type, data } of events) {
    if (type === 'group.online') owners[data.group] = data.node;
    if (type === 'fault.struck') met.set(data.fault, canonical({ hit: data.hit, owners }));
  }
  return met;
}

/**
 * Returns the faults after which the same EVS failed over more than once. This indicates that its owner
 * settings sent it to a node that could not host it.
 */
function detours(world: World): ReadonlySet<string> {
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

const accountOf = (world: World, { horizonMs }: CompiledLevel) =>
  scoreReport(world, { horizonMs, floorUserMs: null });

/**
 * Plays the reference solution and caches the result by seed. Returns null if it does not complete the level.
 */
function referenceOf(level: CompiledLevel, seed: number): Reference | null {
  const known = references.get(level) ?? new Map<number, Reference | null>();
  references.set(level, known);
  const remembered = known.get(seed);
  if (remembered !== undefined) return remembered;
  const { world } = playScript(startWorld(level, seed), level.reference, level.setup.deadlineMs);
  const { outcome, lostUserMs, causes } = accountOf(world, level);
  const reference =
    outcome === 'won'
      ? {
          lostUserMs,
          automatic: byFault(causes.filter(isAutomatic)),
          met: metBy(world),
          tries: triesOf(world),
        }
      : null;
  known.set(seed, reference);
  return reference;
}

/**
 * Returns the downtime allowance for test failovers. In addition to the reference solution's tests, each EVS
 * may be moved once and moved back.
 */
function practiceOf(tries: readonly Try[], known: readonly Try[]): number {
  const servers = [...new Set(tries.map(({ evs }) => evs))];
  return sumOf(
    servers.map((evs) => {
      const ofServer = (list: readonly Try[]) => list.filter((one) => one.evs === evs);
      const [first, second] = ofServer(tries).slice(ofServer(known).length);
      const isReturn = second !== undefined && second.to === first?.from;
      return (first?.userMs ?? 0) + (isReturn ? second.userMs : 0);
    }),
  );
}

/**
 * Computes par in user-milliseconds, or null if it is unknown. Par is the reference solution's downtime on
 * this seed, plus an allowance for test failovers before the first fault. If a fault occurred in different
 * circumstances, par also accounts for the time that automatic recovery would take there without any
 * weaknesses.
 */
function floorUnderCurrentRules(session: Session): number | null {
  const { level, seed } = session;
  const reference = canStart(level, seed) ? referenceOf(level, seed) : null;
  if (reference === null) return null;
  const { world } = session.frame();
  const practice = practiceOf(triesOf(world), reference.tries);
  const otherwise = [...metBy(world)].filter(
    ([fault, met]) => practice > 0 || reference.met.get(fault) !== met,
  );
  if (otherwise.length === 0) return reference.lostUserMs + practice;
  // Leave immediate failback unchanged. Fixing it would put the groups on different nodes and change what the
  // fault affects.
  const stood = stoodBeforeOutages(session, 'fault').filter(({ weakness }) => weakness !== 'failbackAtOnce');
  const { causes } = accountOf(stood.length === 0 ? world : playMended(session, stood), level);
  const needed = byFault(causes.filter(isAutomatic));
  const helped = byFault(causes.filter((line) => !isAutomatic(line)));
  const astray = detours(world);
  const changes = otherwise.map(([fault]) => {
    const change = (needed.get(fault) ?? 0) - (reference.automatic.get(fault) ?? 0);
    if (astray.has(fault)) return 0;
    return helped.has(fault) ? Math.max(0, change) : change;
  });
  return reference.lostUserMs + Math.max(0, practice + sumOf(changes));
}

/**
 * Returns the run's par in user-milliseconds, or null if it is unknown. A migrated run gets the higher of the
 * old and new values, because its outage could have occurred under either rules version.
 */
export function floorOf(session: Session): number | null {
  const current = floorUnderCurrentRules(session);
  const original = session.base?.criteria?.floorUserMs ?? null;
  return original === null ? current : Math.max(original, current ?? 0);
}
