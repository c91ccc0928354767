import type { SaveError, SaveFile } from './session-types.ts';

type Check = (value: unknown) => boolean;

const isHash: Check = (value) => typeof value === 'string' && /^[0-9a-f]{16}$/.test(value);
const isWhole: Check = (value) => Number.isSafeInteger(value);
const isCount: Check = (value) => isWhole(value) && (value as number) >= 0;
/** Whether the value is a valid actor ID. */
export const isActor: Check = (value) =>
  typeof value === 'string' && /^(?:trainee:.{1,64}|script|tutorial|instructor)$/.test(value);

/** Limits a save to 30 simulated days, so a forged file cannot cause an excessively long replay. */
const LONGEST_MS = 30 * 24 * 3_600_000;
const isInstant: Check = (value) => isCount(value) && (value as number) <= LONGEST_MS;

type Fields = Readonly<Record<string, readonly [Check, string]>>;

const fields: Fields = {
  format: [(value) => value === 'cluster-room-save', '"cluster-room-save"'],
  version: [isCount, 'a version number'],
  simVersion: [isCount, 'a whole number'],
  levelId: [(value) => typeof value === 'string' && value.length <= 80, 'a level ID'],
  levelHash: [isHash, '16 hexadecimal digits'],
  seed: [isWhole, 'a whole number'],
  at: [isInstant, 'a time in milliseconds'],
  log: [Array.isArray, 'a list'],
  hash: [isHash, '16 hexadecimal digits'],
  seal: [isHash, '16 hexadecimal digits'],
};

/** Required fields that were added in version 2. */
const laterFields: Fields = {
  base: [
    (value) => value === null || (isRecord(value) && isRecord(value.world) && isCount(value.rules)),
    'a migration snapshot or null',
  ],
  world: [isRecord, 'a simulation state'],
  level: [isRecord, 'a level'],
  report: [(value) => value === null || isRecord(value), 'a score report or null'],
};

const rareFields: Fields = { takenBack: [isCount, 'a whole number'] };

const entryFields: Fields = {
  seq: [isCount, 'a whole number'],
  at: [isInstant, 'a time in milliseconds'],
  actor: [isActor, 'an actor'],
  command: [isRecord, 'a command'],
};

/** Returns the first structural error in a parsed save, or null. Commands are validated separately. */
export function shapeErrorOf(value: unknown): SaveError | null {
  if (!isRecord(value) || value.format !== 'cluster-room-save') {
    return { code: 'foreign', path: isRecord(value) ? 'format' : '', detail: typeof value };
  }
  if (value.version !== 1 && value.version !== 2)
    return { code: 'version', path: 'version', detail: String(value.version).slice(0, 40) };
  const later = 'takenBack' in value ? { ...laterFields, ...rareFields } : laterFields;
  const wanted = value.version === 1 ? fields : { ...fields, ...later };
  return fieldError(value, wanted, '') ?? logError(value as unknown as SaveFile);
}

function logError(save: SaveFile): SaveError | null {
  let before = 0;
  for (const [index, entry] of (save.log as readonly unknown[]).entries()) {
    const path = `log[${index}]`;
    if (!isRecord(entry)) return malformed(path, 'a log entry');
    const wrong = fieldError(entry, entryFields, `${path}.`);
    if (wrong !== null) return wrong;
    if (entry.seq !== index + 1) return malformed(`${path}.seq`, String(index + 1));
    const at = Number(entry.at);
    if (at < before || at > save.at) return malformed(`${path}.at`, `a time from ${before} to ${save.at}`);
    before = at;
  }
  return null;
}

function fieldError(
  value: Readonly<Record<string, unknown>>,
  wanted: Fields,
  prefix: string,
): SaveError | null {
  for (const [key, [check, expected]] of Object.entries(wanted)) {
    if (!Object.hasOwn(value, key) || !check(value[key])) return malformed(prefix + key, expected);
  }
  const extra = Object.keys(value).find((key) => !Object.hasOwn(wanted, key));
  return extra === undefined ? null : malformed(prefix + extra, 'no field with this name');
}

function malformed(path: string, expected: string): SaveError {
  return { code: 'malformed', path, detail: expected };
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
