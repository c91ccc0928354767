import {
  type Cause,
  type DomainEvent,
  drainUntil,
  executeCommand,
  nextEventAt,
  OwnTables,
  troubleBegunBy,
  type Weakness,
  type World,
  weaknesses,
} from '#domain';
import type { SimTime } from '#kernel';
import type { Session } from '../session-types.ts';
import { beginningOf } from '../start-world.ts';
import type { StoodWeakness } from './spared-types.ts';

const keyOf = ({ weakness, subject }: Weakness): string => `${weakness} ${subject}`;

/**
 * Returns the time of the fault or command that caused an outage, falling back to the time of the outage
 * itself.
 */
function beganAt(event: DomainEvent, session: Session): number {
  const { cause } = event;
  if (cause.kind === 'fault') {
    const strikes = session
      .frame()
      .world.events.filter((other) => troubleBegunBy(other) === cause.fault && other.at <= event.at);
    return strikes.at(-1)?.at ?? event.at;
  }
  if (cause.kind === 'command') return session.log().find(({ seq }) => seq === cause.seq)?.at ?? event.at;
  return event.at;
}

/** Observes a replay and records the weaknesses present just before each outage. */
class Watch {
  readonly found = new Map<string, StoodWeakness>();
  private standing: readonly Omit<StoodWeakness, 'outage'>[] = [];
  private readonly outages: number[];

  constructor(outages: readonly number[]) {
    this.outages = outages.toSorted((a, b) => a - b);
  }

  look(world: World): void {
    for (let next = this.outages[0]; next !== undefined && next <= world.now; next = this.outages[0]) {
      for (const one of this.standing) {
        const key = `${keyOf(one)} ${one.since}`;
        if (!this.found.has(key)) this.found.set(key, { ...one, outage: next });
      }
      this.outages.shift();
    }
    const before = new Map(this.standing.map((one) => [keyOf(one), one]));
    this.standing = weaknesses(world).map((one) => before.get(keyOf(one)) ?? { ...one, since: world.now });
  }
}

/**
 * Returns the weaknesses that were present when outages were triggered, oldest first. `causeKind` restricts
 * the search to outages with that kind of cause.
 */
export function stoodBeforeOutages(session: Session, by?: Cause['kind']): readonly StoodWeakness[] {
  const end = session.frame().world;
  const outages = end.events.filter(
    ({ type, cause }) => type === 'users.lost' && (by === undefined || cause.kind === by),
  );
  if (outages.length === 0) return [];
  const watch = new Watch(outages.map((event) => beganAt(event, session)));
  const own = new OwnTables();
  let world = beginningOf(session);
  const passTo = (at: SimTime): void => {
    for (let next = nextEventAt(world); next !== null && next <= at; next = nextEventAt(world)) {
      world = drainUntil(world, next, own);
      watch.look(world);
    }
    world = drainUntil(world, at, own);
  };
  watch.look(world);
  for (const envelope of session.log()) {
    passTo(envelope.at);
    world = executeCommand(world, envelope, own).world;
    watch.look(world);
  }
  passTo(end.now);
  return costliest([...watch.found.values()], end).toSorted((a, b) => a.since - b.since);
}

/** Each weakness requires extra replays, so only those that preceded the costliest outages are analyzed. */
const MOST_LOOKED_INTO = 16;

function costliest(all: readonly StoodWeakness[], { ledger }: World): readonly StoodWeakness[] {
  if (all.length <= MOST_LOOKED_INTO) return all;
  const begins = [...new Set(all.map(({ outage }) => outage))].toSorted((a, b) => a - b);
  const lost = new Map(begins.map((begin) => [begin, 0]));
  for (const { from, to, users } of ledger.entries) {
    const begin = begins.findLast((one) => one <= from);
    if (begin !== undefined) lost.set(begin, (lost.get(begin) ?? 0) + users * (to - from));
  }
  const costOf = ({ outage }: StoodWeakness): number => lost.get(outage) ?? 0;
  return all.toSorted((a, b) => costOf(b) - costOf(a)).slice(0, MOST_LOOKED_INTO);
}
