import {
  advanceWorldTo,
  type Cause,
  CopyOnWriteTables,
  type DomainEvent,
  executeCommand,
  listFixableWeaknesses,
  nextEventAt,
  type Weakness,
  type World,
} from '#domain';
import { faultIdStartedBy } from '#domain/selectors';
import type { SimTime } from '#kernel';
import { getWorldAtLogStart } from '../initial-world.ts';
import type { Session } from '../session-types.ts';
import type { ExistingWeakness } from './counterfactual-types.ts';
import type { WorkBudget } from './work-budget.ts';

const keyOf = ({ weakness, subject }: Weakness): string => `${weakness} ${subject}`;

/**
 * Returns the time of the fault or command that caused an outage, falling back to the time of the outage
 * itself.
 */
function rootCauseTime(event: DomainEvent, session: Session): number {
  const { cause } = event;
  if (cause.kind === 'fault') {
    const strikes = session
      .frame()
      .world.events.filter((other) => faultIdStartedBy(other) === cause.fault && other.at <= event.at);
    return strikes.at(-1)?.at ?? event.at;
  }
  if (cause.kind === 'command') return session.log().find(({ seq }) => seq === cause.seq)?.at ?? event.at;
  return event.at;
}

/** Observes a replay and records the weaknesses present just before each outage. */
class WeaknessTracker {
  readonly found = new Map<string, ExistingWeakness>();
  private present: readonly Omit<ExistingWeakness, 'outage'>[] = [];
  private readonly outages: number[];

  constructor(outages: readonly number[]) {
    this.outages = outages.toSorted((a, b) => a - b);
  }

  hasSeenAllOutages(): boolean {
    return this.outages.length === 0;
  }

  look(world: World): void {
    for (let next = this.outages[0]; next !== undefined && next <= world.now; next = this.outages[0]) {
      for (const one of this.present) {
        const key = `${keyOf(one)} ${one.since}`;
        if (!this.found.has(key)) this.found.set(key, { ...one, outage: next });
      }
      this.outages.shift();
    }
    const before = new Map(this.present.map((one) => [keyOf(one), one]));
    this.present = listFixableWeaknesses(world).map(
      (one) => before.get(keyOf(one)) ?? { ...one, since: world.now },
    );
  }
}

/**
 * Returns the weaknesses that were present when outages were triggered, oldest first. `causeKind` restricts
 * the search to outages with that kind of cause.
 */
export function findWeaknessesBeforeOutages(
  session: Session,
  { causeKind, budget }: { readonly causeKind?: Cause['kind']; readonly budget?: WorkBudget } = {},
): readonly ExistingWeakness[] {
  const end = session.frame().world;
  const outages = end.events.filter(
    ({ type, cause }) => type === 'users.lost' && (causeKind === undefined || cause.kind === causeKind),
  );
  if (outages.length === 0) return [];
  const tracker = new WeaknessTracker(outages.map((event) => rootCauseTime(event, session)));
  for (const world of replayStepByStep(session)) {
    budget?.spend('weaknessSurvey');
    tracker.look(world);
    if (tracker.hasSeenAllOutages()) break;
  }
  return costliest([...tracker.found.values()], end).toSorted((a, b) => a.since - b.since);
}

/** Yields the starting world, and then the world after each command and each simulated event. */
function* replayStepByStep(session: Session): Generator<World> {
  const writableTables = new CopyOnWriteTables();
  let world = getWorldAtLogStart(session);
  function* advanceTo(at: SimTime): Generator<World> {
    for (let next = nextEventAt(world); next !== null && next <= at; next = nextEventAt(world)) {
      world = advanceWorldTo(world, next, writableTables);
      yield world;
    }
    world = advanceWorldTo(world, at, writableTables);
  }
  yield world;
  for (const envelope of session.log()) {
    yield* advanceTo(envelope.at);
    world = executeCommand(world, envelope, writableTables).world;
    yield world;
  }
  yield* advanceTo(session.frame().world.now);
}

/**
 * The maximum number of weaknesses to analyze, because each needs replays. The costliest outages come first.
 */
const MAX_ANALYZED_WEAKNESSES = 16;

function costliest(all: readonly ExistingWeakness[], { ledger }: World): readonly ExistingWeakness[] {
  if (all.length <= MAX_ANALYZED_WEAKNESSES) return all;
  const begins = [...new Set(all.map(({ outage }) => outage))].toSorted((a, b) => a - b);
  const lost = new Map(begins.map((begin) => [begin, 0]));
  for (const { from, to, users } of ledger.entries) {
    const begin = begins.findLast((one) => one <= from);
    if (begin !== undefined) lost.set(begin, (lost.get(begin) ?? 0) + users * (to - from));
  }
  const costOf = ({ outage }: ExistingWeakness): number => lost.get(outage) ?? 0;
  return all.toSorted((a, b) => costOf(b) - costOf(a)).slice(0, MAX_ANALYZED_WEAKNESSES);
}
