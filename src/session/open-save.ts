import {
  currentRulesMigrationPlan,
  isCommandAllowedForActor,
  parseCommand,
  type RulesMigrationPlan,
} from '#domain';
import { err, ms, ok, type Result, serializeCanonical } from '#kernel';
import type { CompiledLevel } from '#levels';
import { restoreSessionFromLog, resumeSession } from './create-session.ts';
import { instantiateLevel } from './instantiate-level.ts';
import { migrateSave } from './migrate-save.ts';
import { fail, findInvariantViolation, messageOf, type OpenResult } from './save-errors.ts';
import { computeSaveChecksum } from './save-file.ts';
import { findSaveShapeError } from './save-shape.ts';
import type { SaveError, SaveFile, SaveFileV1, Session } from './session-types.ts';

type FindLevel = (id: string) => CompiledLevel | null;

/** A log to replay, with the saved state that cannot be reconstructed from it. */
type SavedLog = Pick<SaveFile, 'level' | 'seed' | 'log' | 'at' | 'hash'> &
  Partial<Pick<SaveFile, 'base' | 'takenBack' | 'report' | 'workspace'>>;

/**
 * Opens a save from JSON text or a parsed value. If the rules version is unchanged, replays the log and
 * verifies the hash. Otherwise, migrates the saved world and resumes from it. Errors include the path of the
 * invalid field.
 */
export function openSave(
  json: unknown,
  findLevel: FindLevel,
  rules: RulesMigrationPlan = currentRulesMigrationPlan,
): OpenResult {
  return open(json, findLevel, rules, replaySave);
}

/**
 * Like `openSave`, but takes the world and the report from the save instead of replaying the log. The checksum
 * and the world's hash detect corruption. They prove nothing about the log, so do not use it to verify a run.
 */
export function resumeSave(
  json: unknown,
  findLevel: FindLevel,
  rules: RulesMigrationPlan = currentRulesMigrationPlan,
): OpenResult {
  return open(json, findLevel, rules, resumeOrReplay);
}

function open(
  json: unknown,
  findLevel: FindLevel,
  rules: RulesMigrationPlan,
  restore: (save: SaveFile) => OpenResult,
): OpenResult {
  const parsed = parseJson(json);
  if (!parsed.ok) return parsed;
  const shapeError = findSaveShapeError(parsed.value);
  if (shapeError !== null) return err(shapeError);
  // An exported file names the program that wrote it. The checksum does not cover that label.
  const { createdWith: _, ...save } = parsed.value as (SaveFileV1 | SaveFile) & { createdWith?: string };
  const { seal, ...content } = save;
  if (computeSaveChecksum(content) !== seal) return fail('seal', 'seal', computeSaveChecksum(content));
  const template = findLevel(save.levelId);
  const currentLevel = template && instantiateLevel(template, save.seed);
  if (save.version === 1) return openVersion1Save(save, currentLevel, rules);
  if (save.level.id !== save.levelId) return fail('level', 'levelId', save.levelId);
  if (save.level.hash !== save.levelHash) return fail('levelChanged', 'levelHash', save.levelHash);
  // If the level hash is unchanged, use the current level for its updated text. Otherwise, use the saved
  // copy.
  const level =
    currentLevel?.hash === save.levelHash
      ? withSavedSolution(currentLevel, save.level)
      : { ...currentLevel, ...save.level };
  if (save.simVersion !== rules.version) return migrateSave(save, level, rules);
  return checkCommands(save) ?? restore({ ...save, level: instantiateLevel(level, save.seed) });
}

/** Verifies a save, and calculates its report again unless earlier rules produced it. */
function replaySave(save: SaveFile): OpenResult {
  const finishedEarlier = save.base !== null && save.base.world.goal?.outcome !== 'running';
  return replayAndVerify({ ...save, report: finishedEarlier ? save.report : null });
}

/** Restores what determines par, which the level hash does not cover. */
function withSavedSolution(
  current: CompiledLevel,
  { reference, archivedParUserMs }: CompiledLevel,
): CompiledLevel {
  // Runs from the editor and from hosted exams may have been saved without a solution.
  const isDifferent =
    reference?.length > 0 && serializeCanonical(reference) !== serializeCanonical(current.reference);
  const level = isDifferent ? { ...current, reference } : current;
  return archivedParUserMs === undefined ? level : { ...level, archivedParUserMs };
}

function openVersion1Save(
  save: SaveFileV1,
  level: CompiledLevel | null,
  rules: RulesMigrationPlan,
): OpenResult {
  if (save.simVersion !== rules.version) return fail('simVersion', 'simVersion', String(save.simVersion));
  if (level === null) return fail('level', 'levelId', save.levelId);
  if (level.hash !== save.levelHash) return fail('levelChanged', 'levelHash', save.levelHash);
  return checkCommands(save) ?? replayAndVerify({ ...save, level });
}

/** Returns the error for the first malformed or unauthorized command, or null if there is none. */
function checkCommands({ log }: Pick<SaveFile, 'log'>): OpenResult | null {
  for (const [index, entry] of log.entries()) {
    const command = parseCommand(entry.command);
    if (command.ok) {
      if (isCommandAllowedForActor(entry.actor, command.value.type)) continue;
      return fail('actor', `log[${index}].actor`, `${entry.actor}, ${command.value.type}`);
    }
    const { path, message } = command.error;
    return fail('malformed', `log[${index}].command${path === '' ? '' : `.${path}`}`, message);
  }
  return null;
}

/** The log is the authority, so a replay repairs a world that is damaged, or else reports the error. */
function resumeOrReplay(save: SaveFile): OpenResult {
  const { world, base, log } = save;
  // The engine reads rows in insertion order, which the hash does not cover. Some JSON tools sort the keys.
  const hasOriginalOrder = Object.keys(save)[0] === 'format';
  const hasHistory = log.length > 0 || save.at !== base?.world.now;
  const isSameRun = world.now === save.at && world.seed === save.seed;
  const session = hasOriginalOrder && hasHistory && isSameRun ? resumeIfIntact(save) : null;
  return session === null ? replaySave(save) : ok(session);
}

function resumeIfIntact(save: SaveFile): Session | null {
  try {
    const session = resumeSession(save);
    return session.hash() === save.hash && findInvariantViolation(save.world) === null ? session : null;
  } catch {
    // The world lacks a part that every world has.
    return null;
  }
}

function replayAndVerify(save: SavedLog): OpenResult {
  try {
    const session = restoreSessionFromLog(save.level, save.seed, save.log, ms(save.at), save);
    return session.hash() === save.hash ? ok(session) : fail('hash', 'hash', session.hash());
  } catch (error) {
    // A log that makes the engine throw cannot have been produced by the engine.
    return fail('hash', 'log', messageOf(error));
  }
}

function parseJson(json: unknown): Result<unknown, SaveError> {
  if (typeof json !== 'string') return ok(json);
  try {
    return ok(JSON.parse(json) as unknown);
  } catch (error) {
    return fail('notJson', '', messageOf(error));
  }
}
