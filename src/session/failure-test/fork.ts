import { advanceWorldTo, emptyHandover, type OngoingOutage, type World } from '#domain';

/** The queue recipients that belong to the run: its deadline, planned faults, technicians and colleagues. */
const runRecipients: ReadonlySet<string> = new Set(['goal', 'faults', 'colleagues', 'delegations', 'year']);

function restartOutage({ repeating: _repeating, ...outage }: OngoingOutage, { now }: World): OngoingOutage {
  return { ...outage, from: now, began: now };
}

/**
 * Returns a copy of the world in which nobody intervenes and time never stops, even if the run has ended.
 * Existing damage remains, and an ongoing outage is counted from now.
 */
export function forkForFailureTest(world: World): World {
  const { goal, ledger, now } = world;
  const open = Object.entries(ledger.open).map(([evs, outage]) => [evs, restartOutage(outage, world)]);
  const fork: World = {
    ...world,
    year: undefined,
    entities: { ...world.entities, fault: {} },
    queue: world.queue.filter(({ to }) => !runRecipients.has(to)),
    goal: {
      objectives: [],
      deadlineMs: goal.deadlineMs,
      outcome: 'running',
      endedAt: null,
      wrapUpFrom: null,
      closesBy: null,
      constraints: [],
      unsafeActs: [],
      handover: emptyHandover,
    },
    ledger: {
      entries: [],
      open: Object.fromEntries(open),
      incidentsAtCommands: {},
      riskMs: 0,
      riskSince: ledger.riskSince === null ? null : now,
      riskReasons: ledger.riskReasons,
    },
  };
  // A run can end before all events with the same timestamp have been delivered.
  return advanceWorldTo(fork, now);
}
