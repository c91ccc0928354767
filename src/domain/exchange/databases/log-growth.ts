import { hours } from '#kernel';
import type { World } from '../../core/world.ts';
import type { LogStream } from './world.ts';

/** The logs that one user writes on a working day. For 500 users, they add up to 1 GB (D-6) [SIM]. */
const DAILY_KB_PER_USER = (1024 * 1024) / 500;

/** The messages that one user receives on a working day, which makes about 50 KB of logs each [SIM]. */
const DAILY_MESSAGES_PER_USER = 40;

/**
 * The logs written in each hour, in thousandths of a working day's mail. Maintenance adds 10% between 00:00
 * and 05:00, and a quarter of the mail arrives between 09:00 and 11:00 (D-6) [SIM].
 */
const workingDay = [
  20, 20, 20, 20, 20, 5, 5, 30, 70, 125, 125, 85, 85, 85, 85, 85, 85, 60, 30, 8, 8, 8, 8, 8,
];
const weekendDay = workingDay.map((share, hour) => (hour < 5 ? share : 5));
const logWeek = [0, 1, 2, 3, 4, 5, 6].flatMap((day) => (day < 5 ? workingDay : weekendDay));
/** Maintenance is not mail, so those hours count as quiet ones. */
const mailWeek = logWeek.map((share, hour) => (hour % 24 < 5 ? 5 : share));

/** Returns a function that sums a week's hourly shares, in working days, from Monday at 00:00 to a time. */
function accumulate(week: readonly number[]): (clockMs: number) => number {
  const beforeHour = week.map((_, hour) => week.slice(0, hour).reduce((sum, share) => sum + share, 0));
  const weekTotal = week.reduce((sum, share) => sum + share, 0);
  return (clockMs) => {
    const hour = Math.floor(clockMs / hours(1));
    const weeks = Math.floor(hour / week.length);
    const index = hour - weeks * week.length;
    const withinHour = ((week[index] ?? 0) * (clockMs - hour * hours(1))) / hours(1);
    return (weeks * weekTotal + (beforeHour[index] ?? 0) + withinHour) / 1000;
  };
}

const daysOfLogsAt = accumulate(logWeek);
const daysOfMailAt = accumulate(mailWeek);

/** Estimates the messages that arrive for one mailbox between two times. The figure is only displayed. */
export const estimateMessagesPerMailbox = ({ startsAtMs }: World, from: number, to: number): number =>
  DAILY_MESSAGES_PER_USER * (daysOfMailAt(startsAtMs + to) - daysOfMailAt(startsAtMs + from));

/** Returns the amount in the log sequence at a time, if the same mailboxes keep writing until then. */
export function writtenKbAt({ startsAtMs }: World, logs: LogStream, at: number): number {
  const { writtenKb, updatedAt, writers, flood } = logs;
  if (writers === 0 || at <= updatedAt) return writtenKb;
  const days = daysOfLogsAt(startsAtMs + at) - daysOfLogsAt(startsAtMs + updatedAt);
  const floodMs = flood === undefined ? 0 : Math.max(0, Math.min(at, flood.until) - updatedAt);
  const floodKb = ((flood?.kbPerHour ?? 0) * floodMs) / hours(1);
  return writtenKb + Math.floor(days * writers * DAILY_KB_PER_USER + floodKb);
}

/** Returns the logs that the mailboxes write on a working day, including nightly maintenance. */
export const dailyLogMb = (mailboxes: number): number =>
  Math.round((mailboxes * DAILY_KB_PER_USER * daysOfLogsAt(hours(24))) / 1024);
