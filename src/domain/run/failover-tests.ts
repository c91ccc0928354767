import type { Cause } from '../core/domain-event.ts';
import type { EvsId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { getLossWeightedUserCount } from '../exchange/availability.ts';

type CommandCause = Extract<Cause, { kind: 'command' }>;

/**
 * A deliberate move or initiated failure of an EVS, after which the cluster restored access automatically.
 */
export interface FailoverTest {
  readonly evs: EvsId;
  /** The sequence number of the command that started the test. */
  readonly seq: number;
  /** The source and destination node names. `to` is null for an initiated failure. */
  readonly from: string;
  readonly to: string | null;
  /** The downtime that the test caused, in user-ms. */
  readonly userMs: number;
}

/** The maximum duration of a failover test. A fault within this time of its start has interrupted it. */
const MAX_TEST_MS = 180_000;

const versionFailures: readonly string[] = ['evsNotUpgraded', 'exchangeOlder', 'exchangePartlyUpdated'];

/**
 * Returns the downtime of the outage that a command started at `at`, or 0 if the cluster did not recover
 * automatically or the trainee also stopped the destination node.
 */
function downtimeCausedBy(
  { ledger, events }: World,
  evs: EvsId,
  at: number,
  { seq }: CommandCause,
  destination: string | null,
): number {
  const end = events.find(
    ({ type, subject, at: when }) => type === 'users.restored' && subject === evs && when > at,
  );
  const firstFault = events.find(({ type }) => type === 'fault.struck');
  const isInterrupted = firstFault !== undefined && firstFault.at - at <= MAX_TEST_MS;
  if (end === undefined || (end.cause.kind === 'command' ? end.cause.seq !== seq : !isInterrupted)) return 0;
  const stoppedDestination = events.some(
    (event) =>
      event.type === 'service.stopped' &&
      event.data.node === destination &&
      event.cause.kind === 'command' &&
      event.at >= at &&
      event.at < end.at,
  );
  // A move to a node with a different Exchange version is bound to fail, so it tests nothing (Y-18, Y-19).
  const wasIncompatible = events.some(
    (event) =>
      event.type === 'resource.failed' &&
      versionFailures.includes(event.data.reason) &&
      event.at >= at &&
      event.at < end.at,
  );
  if (stoppedDestination || wasIncompatible) return 0;
  const lost = ledger.entries
    .filter(({ cause, ...entry }) => entry.evs === evs && cause.kind === 'command' && cause.seq === seq)
    .filter(({ from, to }) => from >= at && to <= end.at);
  // Setup steps are numbered separately, so a matching sequence number is not enough.
  if (lost[0]?.from !== at) return 0;
  return lost.reduce((sum, entry) => sum + getLossWeightedUserCount(entry) * (entry.to - entry.from), 0);
}

/** Whether users were suffering from an outage that the trainee had not caused. */
function isDuringIncident({ ledger, now }: World, at: number): boolean {
  const open = Object.values(ledger.open).map((outage) => ({ ...outage, to: now + 1 }));
  return [...ledger.entries, ...open].some(
    ({ cause, from, to }) => cause.kind !== 'command' && from <= at && at < to,
  );
}

/**
 * Lists the failover tests performed before the first fault, in order. Tests that caused no downtime are
 * omitted, and so are moves during an existing outage.
 */
export function listFailoverTests(world: World): readonly FailoverTest[] {
  const tests: FailoverTest[] = [];
  for (const { type, at, cause, data } of world.events) {
    if (type === 'fault.struck') break;
    if (cause.kind !== 'command') continue;
    const isMove = type === 'group.moving' || type === 'group.failingBack';
    if (!isMove && !(type === 'resource.failed' && data.reason === 'initiated')) continue;
    if (isDuringIncident(world, at)) continue;
    const evs = rows(world, 'evs').find(({ group }) => world.entities.group[group]?.name === data.group);
    const userMs =
      evs === undefined ? 0 : downtimeCausedBy(world, evs.id, at, cause, isMove ? data.to : null);
    if (evs === undefined || userMs === 0) continue;
    tests.push({
      evs: evs.id,
      seq: cause.seq,
      userMs,
      ...(isMove ? { from: data.from, to: data.to } : { from: data.node, to: null }),
    });
  }
  return tests;
}
