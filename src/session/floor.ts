import { type CauseLine, rows, scoreReport, type Try, triesOf, type World } from '#domain';
import { canonical } from '#kernel';
import type { CompiledLevel } from '#levels';
import { playScript } from './play-script.ts';
import type { Session } from './session-types.ts';
import { playMended } from './spared/play-mended.ts';
import { stoodBeforeOutages } from './spared/stood.ts';
import { canStart, startWorld } from './start-world.ts';

/** How the reference solution fares on a seed. */
interface Reference {
  readonly lostUserMs: number;
  /** What the cluster took after each fault, in user-ms. */
  readonly automatic: ReadonlyMap<string, number>;
  readonly met: ReadonlyMap<string, string>;
  readonly tries: readonly Try[];
}

const references = new WeakMap<CompiledLevel, Map<number, Reference | null>>();

const sumOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);

/** Whether it was the cluster that people waited for, and nobody's help. */
const isAutomatic = ({ kind }: CauseLine): boolean => kind === 'detection' || kind === 'failover';

/** What each fault cost, in user-ms. */
function byFault(causes: readonly CauseLine[]): ReadonlyMap<string, number> {
  const losses = new Map<string, number>();
  for (const { cause, userMs } of causes)
    if (cause.kind === 'fault') losses.set(cause.fault, (losses.get(cause.fault) ?? 0) + userMs);
  return losses;
}

/** What each fault met: what it hit, and where the groups had last come online. */
function metBy({ events }: World): ReadonlyMap<string, string> {
  const owners: Record<string, string> = {};
  const met = new Map<string, string>();
  for (const { type, data } of events) {
    if (type === 'group.online') owners[data.group] = data.node;
    if (type === 'fault.struck') met.set(data.fault, canonical({ hit: data.hit, owners }));
  }
  return met;
}

/** Faults after which a virtual server was sent to a node that could not take it, and on from there: somebody had not said where it may go. */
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

/** Plays the reference solution once for each seed; null when it does not win. */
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

/** What good practice cost: besides what the reference solution does, each virtual server may be tried once, and come home again. */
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
 * User-ms that nobody is blamed for in this run; null when unknown. It is what the reference solution loses on the seed, or more when
 * good practice came before the first fault: what that cost, and what the cluster then needed by itself with nothing standing weak.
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
  // Without failback the groups would have stood elsewhere, and the fault would have met others.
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

/** The unavoidable loss. A migrated run may have had its outage under either rules, so it gets the higher figure. */
export function floorOf(session: Session): number | null {
  const current = floorUnderCurrentRules(session);
  const original = session.base?.criteria?.floorUserMs ?? null;
  return original === null ? current : Math.max(original, current ?? 0);
}
