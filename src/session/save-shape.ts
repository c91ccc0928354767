import { DAY_MS, isRecord } from '#kernel';
import type { SaveError, SaveFile } from './session-types.ts';
import { isWorkspace } from './workspace.ts';

type Check = (value: unknown) => boolean;

const isHash: Check = (value) => typeof value === 'string' && /^[0-9a-f]{16}$/.test(value);
const isInteger: Check = (value) => Number.isSafeInteger(value);
const isCount: Check = (value) => isInteger(value) && (value as number) >= 0;
/** Whether the value is a valid actor ID. */
export const isActor: Check = (value) =>
  typeof value === 'string' && /^(?:trainee:.{1,64}|script|tutorial|instructor)$/.test(value);

/** Limits a save to 30 simulated days, or to a year if its level lasts longer, so that every replay ends. */
const MAX_RUN_MS = 30 * DAY_MS;
const MAX_LONG_RUN_MS = 366 * DAY_MS;
const isTimestamp: Check = (value) => isCount(value) && (value as number) <= MAX_LONG_RUN_MS;

type Fields = Readonly<Record<string, readonly [Check, string]>>;

const fields: Fields = {
  format: [(value) => value === 'cluster-room-save', '"cluster-room-save"'],
  version: [isCount, 'a version number'],
  simVersion: [isCount, 'a whole number'],
  levelId: [(value) => typeof value === 'string' && value.length <= 80, 'a level ID'],
  levelHash: [isHash, '16 hexadecimal digits'],
  seed: [isInteger, 'a whole number'],
  at: [isTimestamp, 'a time in milliseconds'],
  log: [Array.isArray, 'a list'],
  hash: [isHash, '16 hexadecimal digits'],
  seal: [isHash, '16 hexadecimal digits'],
};

/** Required fields that were added in version 2. */
const version2Fields: Fields = {
  base: [
    (value) => value === null || (isRecord(value) && isRecord(value.world) && isCount(value.rules)),
    'a migration snapshot or null',
  ],
  world: [isRecord, 'a simulation state'],
  level: [isRecord, 'a level'],
  report: [(value) => value === null || isRecord(value), 'a score report or null'],
};

const optionalFields: Fields = {
  takenBack: [isCount, 'a whole number'],
  workspace: [isWorkspace, 'lists of files and drafts'],
  createdWith: [(value) => typeof value === 'string' && value.length <= 80, 'a program version'],
};

const entryFields: Fields = {
  seq: [isCount, 'a whole number'],
  at: [isTimestamp, 'a time in milliseconds'],
  actor: [isActor, 'an actor'],
  command: [isRecord, 'a command'],
};

/** Returns the first structural error in a parsed save, or null. Commands are validated separately. */
export function findSaveShapeError(value: unknown): SaveError | null {
  if (!isRecord(value) || value.format !== 'cluster-room-save') {
    return { code: 'foreign', path: isRecord(value) ? 'format' : '', detail: typeof value };
  }
  if (value.version !== 1 && value.version !== 2)
    return { code: 'version', path: 'version', detail: String(value.version).slice(0, 40) };
  const presentFields = Object.fromEntries(Object.entries(optionalFields).filter(([key]) => key in value));
  const schema = value.version === 1 ? fields : { ...fields, ...version2Fields, ...presentFields };
  return fieldError(value, schema, '') ?? logError(value as unknown as SaveFile);
}

function logError(save: SaveFile): SaveError | null {
  if (save.at > MAX_RUN_MS && !(save.level?.setup?.deadlineMs > MAX_RUN_MS))
    return malformed('at', 'a time in milliseconds');
  let previousAt = 0;
  let previousSeq = 0;
  for (const [index, entry] of (save.log as readonly unknown[]).entries()) {
    const path = `log[${index}]`;
    if (!isRecord(entry)) return malformed(path, 'a log entry');
    const error = fieldError(entry, entryFields, `${path}.`);
    if (error !== null) return error;
    // The log of a migrated run continues the numbering of the earlier commands.
    const seq = index === 0 && save.base ? Number(entry.seq) : previousSeq + 1;
    if (entry.seq !== seq) return malformed(`${path}.seq`, String(seq));
    previousSeq = seq;
    const at = Number(entry.at);
    if (at < previousAt || at > save.at)
      return malformed(`${path}.at`, `a time from ${previousAt} to ${save.at}`);
    previousAt = at;
  }
  return null;
}

function fieldError(
  value: Readonly<Record<string, unknown>>,
  schema: Fields,
  prefix: string,
): SaveError | null {
  for (const [key, [check, expected]] of Object.entries(schema)) {
    if (!Object.hasOwn(value, key) || !check(value[key])) return malformed(prefix + key, expected);
  }
  const extra = Object.keys(value).find((key) => !Object.hasOwn(schema, key));
  return extra === undefined ? null : malformed(prefix + extra, 'no field with this name');
}

function malformed(path: string, expected: string): SaveError {
  return { code: 'malformed', path, detail: expected };
}
