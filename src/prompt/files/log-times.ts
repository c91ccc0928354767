import type { ExchangeVirtualServer, StorageGroup, World } from '#domain';
import { getCurrentLog, INITIAL_LOGS_MB, LOG_FILE_MB } from '#domain/selectors';

/** 200 logs a day (D-6). */
export const USUAL_LOG_INTERVAL_MS = 432_000;
/** The rate of a mail loop (D-7) [SIM]. */
const SHORTEST_LOG_INTERVAL_MS = 500;
/** The current log when the simulated history starts. The initial space also includes the two reserve logs. */
const FIRST_LOG = INITIAL_LOGS_MB / LOG_FILE_MB - 2;
const GROWTH_SAMPLES = 96;

/** A time at which a generation was the current log. */
type Sample = readonly [generation: number, at: number];

/** The engine keeps no timestamp per log, but mounts, backups, mail loops and growth reveal some. */
function listSamples(world: World, evs: ExchangeVirtualServer, group: StorageGroup): readonly Sample[] {
  const { signature, startsAt, updatedAt, writers, floodMarks = [] } = group.logs;
  const dismounts = group.stores
    .flatMap(({ usage }) => usage)
    .filter(({ logSignature }) => logSignature === signature)
    .map(({ log, at }): Sample => [log, at]);
  const backups = evs.backups.flatMap(({ stores, endedAt = world.now }) =>
    stores.flatMap(({ storageGroup, saved }): readonly Sample[] =>
      storageGroup === group.name && saved?.logSignature === signature ? [[saved.logs[1], endedAt]] : [],
    ),
  );
  const growth = Array.from({ length: writers > 0 ? GROWTH_SAMPLES + 1 : 0 }, (_, index): Sample => {
    const at = updatedAt + Math.round(((world.now - updatedAt) * index) / GROWTH_SAMPLES);
    return [getCurrentLog(world, group, at), at];
  });
  const current = getCurrentLog(world, group);
  const known: readonly Sample[] = [
    ...(signature === 0 ? [[FIRST_LOG, Math.min(startsAt, world.now)] as const] : []),
    ...dismounts,
    ...backups,
    ...floodMarks.filter((mark) => mark.signature === signature).map(({ log, at }): Sample => [log, at]),
    ...growth,
  ];
  return known.some(([generation]) => generation === current) ? known : [...known, [current, updatedAt]];
}

/** Converts between simulated time and a clock that stops while a storage group's mailboxes are unavailable. */
function createUptimeClock({ ledger, now }: World, evs: ExchangeVirtualServer, group: StorageGroup) {
  const mailboxes = group.stores.reduce((sum, store) => sum + store.mailboxes, 0);
  const open = ledger.open[evs.id];
  const outages = [
    ...ledger.entries.filter((entry) => entry.evs === evs.id),
    ...(open === undefined ? [] : [{ ...open, to: now }]),
  ].filter(({ users }) => mailboxes > 0 && users >= mailboxes);
  return {
    toUptime: (at: number): number =>
      outages.reduce((uptime, { from, to }) => uptime - Math.max(0, Math.min(at, to) - from), at),
    fromUptime: (uptime: number): number =>
      outages.reduce((at, { from, to }) => (at > from ? at + to - from : at), uptime),
  };
}

/**
 * Returns a function that estimates when a log was last written. Later logs always have later
 * times, and none is written during an outage.
 */
export function createLogClock(
  world: World,
  evs: ExchangeVirtualServer,
  group: StorageGroup,
): (generation: number) => number {
  const { toUptime, fromUptime } = createUptimeClock(world, evs, group);
  const newestFirst: Sample[] = [];
  for (const [generation, at] of listSamples(world, evs, group).toSorted(
    (a, b) => b[0] - a[0] || b[1] - a[1],
  )) {
    const [next, nextAt] = newestFirst.at(-1) ?? [generation + 1, Number.POSITIVE_INFINITY];
    if (generation < next)
      newestFirst.push([
        generation,
        Math.min(toUptime(at), nextAt - (next - generation) * SHORTEST_LOG_INTERVAL_MS),
      ]);
  }
  return (generation) => {
    const index = newestFirst.findLastIndex(([sampled]) => sampled >= generation);
    const [next, nextAt] = newestFirst[index] ?? [generation, toUptime(world.now)];
    const [previous, previousAt] = newestFirst[index + 1] ?? [next - 1, nextAt - USUAL_LOG_INTERVAL_MS];
    return fromUptime(nextAt - Math.round(((next - generation) * (nextAt - previousAt)) / (next - previous)));
  };
}
