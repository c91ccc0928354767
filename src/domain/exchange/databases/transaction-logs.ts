import { ms, type SimTime } from '#kernel';
import type { World } from '../../core/world.ts';
import type { ExchangeVirtualServer, MessageStore, StorageGroup } from '../world.ts';
import { writtenKbAt } from './log-growth.ts';
import { countInRanges, mergeRanges, subtractRanges } from './ranges.ts';
import type { LogStream, Range } from './world.ts';

/** The size of a transaction log file (D-2). */
export const LOG_FILE_MB = 5;
const LOG_FILE_KB = LOG_FILE_MB * 1024;
/** The number of logs from the checkpoint to the current log while a store is mounted (D-4). */
const CHECKPOINT_DEPTH = 4;
/** The reserve logs `res1.log` and `res2.log` (D-3). */
const RESERVE_LOGS = 2;
/** The number of mail loop timestamps that a log sequence retains. */
const MAX_FLOOD_MARKS = 16;
/** The number of closed logs in a storage group when its simulated history starts [SIM]. */
const INITIAL_CLOSED_LOGS = 12;

/** The space that a storage group's logs occupy when its simulated history starts. */
export const INITIAL_LOGS_MB = (INITIAL_CLOSED_LOGS + 1 + RESERVE_LOGS) * LOG_FILE_MB;

/** Returns the log sequence of a new storage group, which grows from `startsAt` on. */
export const createLogStream = (startsAt: SimTime): LogStream => ({
  signature: 0,
  startsAt,
  writtenKb: INITIAL_CLOSED_LOGS * LOG_FILE_KB,
  updatedAt: startsAt,
  writers: 0,
  removed: [],
});

/** Whether nothing has been written to or removed from a sequence since it was created. */
export const hasOnlyInitialLogs = ({ signature, writtenKb, removed }: LogStream): boolean =>
  signature === 0 && writtenKb === INITIAL_CLOSED_LOGS * LOG_FILE_KB && removed.length === 0;

/** Returns the generation of the current log, such as `E00.log`. The first generation is 1. */
export const getCurrentLog = (world: World, group: StorageGroup, at: number = world.now): number =>
  Math.floor(writtenKbAt(world, group.logs, at) / LOG_FILE_KB) + 1;

/** Returns the oldest log that is not fully written to a mounted database (D-4). */
export const getOldestUnflushedLog = (current: number, openedAtLog: number): number =>
  Math.max(openedAtLog, current - CHECKPOINT_DEPTH + 1);

/** Returns the oldest log that any database still needs. Older logs are committed (D-4, D-67). */
export function getCheckpointLog(world: World, group: StorageGroup, at: number = world.now): number {
  const current = getCurrentLog(world, group, at);
  const { signature } = group.logs;
  const oldestNeededBy = ({ file }: MessageStore): number => {
    if (file?.openedAtLog !== undefined) return getOldestUnflushedLog(current, file.openedAtLog);
    return file?.requiredLogs?.signature === signature ? file.requiredLogs.logs[0] : current;
  };
  return Math.min(current, ...group.stores.map(oldestNeededBy));
}

/** Lists the generations in the log folder. Circular logging drops logs once they are committed (D-5). */
export function listLogFiles(world: World, group: StorageGroup, at: number = world.now): readonly Range[] {
  const first = group.circularLogging === true ? getCheckpointLog(world, group, at) : 1;
  return subtractRanges([[first, getCurrentLog(world, group, at)]], group.logs.removed);
}

/** Lists the logs that are older than the checkpoint. */
export const listCommittedLogs = (world: World, group: StorageGroup): readonly Range[] =>
  subtractRanges(listLogFiles(world, group), [[getCheckpointLog(world, group), Number.MAX_SAFE_INTEGER]]);

/** Returns the space that a group's logs occupy. */
export const logFolderMb = (world: World, group: StorageGroup, at: number = world.now): number =>
  (countInRanges(listLogFiles(world, group, at)) + RESERVE_LOGS) * LOG_FILE_MB;

/** Records how far a mail loop has advanced the sequence since it was last brought up to date. */
function markFlood(world: World, group: StorageGroup): Pick<LogStream, 'floodMarks'> {
  const { flood, floodMarks = [], signature, updatedAt } = group.logs;
  if (flood === undefined) return {};
  const times = [updatedAt, ms(Math.min(flood.until, world.now))];
  const marks = times
    .map((at) => ({ signature, log: getCurrentLog(world, group, at), at }))
    .filter(({ at }) => at !== floodMarks.at(-1)?.at);
  return { floodMarks: [...floodMarks, ...marks].slice(-MAX_FLOOD_MARKS) };
}

/** Brings a group's log sequence up to date, and then applies `change`. */
export function withLogs(
  world: World,
  group: StorageGroup,
  change: (logs: LogStream) => Partial<LogStream> = () => ({}),
): StorageGroup {
  const { flood, ...before } = group.logs;
  const logs = {
    ...before,
    ...markFlood(world, group),
    ...(flood !== undefined && flood.until > world.now ? { flood } : {}),
    writtenKb: writtenKbAt(world, group.logs, world.now),
    updatedAt: ms(Math.max(world.now, before.startsAt)),
    removed: subtractRanges([[1, getCurrentLog(world, group)]], listLogFiles(world, group)),
  };
  return { ...group, logs: { ...logs, ...change(logs) } };
}

export const withoutLogFiles = (world: World, group: StorageGroup, logs: readonly Range[]): StorageGroup =>
  withLogs(world, group, ({ removed }) => ({ removed: mergeRanges([...removed, ...logs]) }));

export const withLogsWritten = (world: World, group: StorageGroup, mb: number): StorageGroup =>
  withLogs(world, group, ({ writtenKb }) => ({ writtenKb: writtenKb + mb * 1024 }));

/** Closes the current log and begins the next generation. */
export const withNextLog = (world: World, group: StorageGroup): StorageGroup =>
  withLogs(world, group, () => ({ writtenKb: getCurrentLog(world, group) * LOG_FILE_KB }));

/** Returns the prefix of a group's log and checkpoint files, such as `E00` (D-1). */
export function getLogPrefix(evs: ExchangeVirtualServer, { name }: StorageGroup): string {
  const index = evs.storageGroups.findIndex((group) => group.name === name);
  return index < 0 ? 'R00' : `E0${index}`;
}

const toHex = (generation: number): string => generation.toString(16).toUpperCase();

/** Formats a log generation in hexadecimal, as the database engine reports it. */
export const formatLogGeneration = (generation: number): string => `0x${toHex(generation)}`;

/** Returns the file name of a log generation (D-2). */
export const formatLogFileName = (prefix: string, generation: number, current: number): string =>
  `${prefix}${generation === current ? '' : toHex(generation).padStart(5, '0')}.log`;
