import { ms, type SimTime } from '#kernel';
import { findNodeByName } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import type { ComputerNode } from './world.ts';

/** The maximum clock skew that Kerberos tolerates (F-31). */
export const MAX_KERBEROS_SKEW_MS = 300_000;

/** Returns how many milliseconds a computer's clock is ahead of domain time (negative if behind). */
export const clockOffset = ({ clockOffsetMs = 0 }: ComputerNode): number => clockOffsetMs;

/** Whether the computer's clock skew is large enough for Kerberos authentication to fail (F-31). */
export function exceedsKerberosSkew(node: ComputerNode): boolean {
  return Math.abs(clockOffset(node)) > MAX_KERBEROS_SKEW_MS;
}

/** Returns the parameters for a clock skew error: the computer name and the skew in whole minutes. */
export function clockSkewErrorParams(node: ComputerNode): {
  readonly node: string;
  readonly minutes: number;
} {
  return { node: node.name, minutes: Math.trunc(Math.abs(clockOffset(node)) / 60_000) };
}

const SECONDS_PER_DAY = 86_400;

/** Parses a time such as `9:05` or `09:05:30` into seconds since midnight. Returns null if it is invalid. */
export function parseTimeOfDaySeconds(text: string): number | null {
  const found = /^(\d{1,2}):(\d{1,2})(?::(\d{1,2}))?$/.exec(text.trim());
  if (found === null) return null;
  const [hours = 0, minutes = 0, seconds = 0] = found.slice(1).map((part) => Number(part ?? 0));
  return hours > 23 || minutes > 59 || seconds > 59 ? null : (hours * 60 + minutes) * 60 + seconds;
}

/** Returns how many seconds the time of day `shown` is ahead of domain time, within ±12 hours. */
export function timeOfDayToClockOffsetSeconds({ startsAtMs, now }: World, shown: number): number {
  const domainSeconds = Math.floor((startsAtMs + now) / 1000) % SECONDS_PER_DAY;
  const ahead = (shown - domainSeconds + SECONDS_PER_DAY) % SECONDS_PER_DAY;
  return ahead > SECONDS_PER_DAY / 2 ? ahead - SECONDS_PER_DAY : ahead;
}

/**
 * Returns a function that converts simulation time to the time on a computer's clock, which Windows uses for
 * event timestamps. Past offsets are reconstructed from `clock.set` events.
 */
function createLocalTimeConverter(world: World, name: string): (at: SimTime) => SimTime {
  const node = findNodeByName(world, name);
  const changes = world.events.flatMap((event) =>
    event.type === 'clock.set' && event.data.node === name ? [{ at: event.at, before: event.data.from }] : [],
  );
  const now = node === undefined ? 0 : clockOffset(node);
  if (now === 0 && changes.length === 0) return (at) => at;
  return (at) => ms(at + (changes.find((change) => at < change.at)?.before ?? now));
}

/** Returns the log lines with their timestamps adjusted to the computer's clock. */
export function withLocalTimestamps<T extends { readonly at: SimTime }>(
  world: World,
  name: string,
  lines: readonly T[],
): readonly T[] {
  const node = findNodeByName(world, name);
  const isSynchronized =
    (node === undefined || clockOffset(node) === 0) && !world.events.some(({ type }) => type === 'clock.set');
  if (isSynchronized) return lines;
  const shown = createLocalTimeConverter(world, name);
  return lines.map((line) => ({ ...line, at: shown(line.at) }));
}
