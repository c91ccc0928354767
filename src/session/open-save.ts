import {
  currentRulesMigrationPlan,
  isCommandAllowedForActor,
  listInvariantViolations,
  migrateWorld,
  type OldWorld,
  parseCommand,
  type RulesMigrationPlan,
  type World,
} from '#domain';
import { err, hashOf, ms, ok, type Result, serializeCanonical } from '#kernel';
import type { CompiledLevel } from '#levels';
import { continueSession, restoreSessionFromLog } from './create-session.ts';
import { instantiateLevel } from './instantiate-level.ts';
import { isReplayableFromStart, saveToRecordedRun } from './recorded-run.ts';
import { computeSaveChecksum } from './save-file.ts';
import { findSaveShapeError } from './save-shape.ts';
import type { SaveError, SaveFile, SaveFileV1, Session } from './session-types.ts';

type OpenResult = Result<Session, SaveError>;

/** Saved state that cannot be reconstructed from the log. */
type SavedState = Partial<Pick<SaveFile, 'base' | 'takenBack' | 'report'>>;

/**
 * Opens a save from JSON text or a parsed value. If the rules version is unchanged, replays the log and
 * verifies the hash. Otherwise, migrates the saved world and resumes from it. Errors include the path of the
 * invalid field.
 */
export function openSave(
  json: unknown,
  findLevel: (id: string) => CompiledLevel | null,
  rules: RulesMigrationPlan = currentRulesMigrationPlan,
): OpenResult {
  const parsed = parseJson(json);
  if (!parsed.ok) return parsed;
  const shapeError = findSaveShapeError(parsed.value);
  if (shapeError !== null) return err(shapeError);
  const save = parsed.value as SaveFileV1 | SaveFile;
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
  // A run that finished under earlier rules keeps the report that those rules produced.
  const finishedEarlier = save.base !== null && save.base.world.goal?.outcome !== 'running';
  return replayAndVerify(save, level, { ...save, report: finishedEarlier ? save.report : null });
}

/** Restores the saved reference solution. The level hash does not cover it, but it determines par. */
function withSavedSolution(current: CompiledLevel, { reference }: CompiledLevel): CompiledLevel {
  // Runs from the editor and from hosted exams may have been saved without a solution.
  const isDifferent =
    reference?.length > 0 && serializeCanonical(reference) !== serializeCanonical(current.reference);
  return isDifferent ? { ...current, reference } : current;
}

function openVersion1Save(
  save: SaveFileV1,
  level: CompiledLevel | null,
  rules: RulesMigrationPlan,
): OpenResult {
  if (save.simVersion !== rules.version) return fail('simVersion', 'simVersion', String(save.simVersion));
  if (level === null) return fail('level', 'levelId', save.levelId);
  if (level.hash !== save.levelHash) return fail('levelChanged', 'levelHash', save.levelHash);
  return replayAndVerify(save, level, {});
}

function replayAndVerify(save: SaveFileV1 | SaveFile, level: CompiledLevel, state: SavedState): OpenResult {
  for (const [index, entry] of save.log.entries()) {
    const command = parseCommand(entry.command);
    if (command.ok) {
      if (isCommandAllowedForActor(entry.actor, command.value.type)) continue;
      return fail('actor', `log[${index}].actor`, `${entry.actor}, ${command.value.type}`);
    }
    const { path, message } = command.error;
    return fail('malformed', `log[${index}].command${path === '' ? '' : `.${path}`}`, message);
  }
  try {
    const session = restoreSessionFromLog(level, save.seed, save.log, ms(save.at), state);
    return session.hash() === save.hash ? ok(session) : fail('hash', 'hash', session.hash());
  } catch (error) {
    // A log that makes the engine throw cannot have been produced by the engine.
    return fail('hash', 'log', messageOf(error));
  }
}

/**
 * Migrates the saved world to the current rules and resumes from it. Replaying the log under different rules
 * could give a different result.
 */
function migrateSave(save: SaveFile, level: CompiledLevel, rules: RulesMigrationPlan): OpenResult {
  const actualHash = hashOf(save.world);
  if (actualHash !== save.hash) return fail('hash', 'world', actualHash);
  const world = migrateWorld(save.world as unknown as OldWorld, save.simVersion, rules);
  if (world === null) return fail('simVersion', 'simVersion', String(save.simVersion));
  const problem = findInvariantViolation(world);
  if (problem !== null) return fail('malformed', 'world', problem);
  const criteria = save.base?.criteria;
  const base = {
    world,
    rules: save.simVersion,
    ...(isReplayableFromStart(save) ? { history: saveToRecordedRun(save) } : {}),
    ...(criteria === undefined ? {} : { criteria }),
  };
  return ok(continueSession(level, save.seed, base, { ...save, takenBack: save.takenBack ?? 0 }));
}

function findInvariantViolation(world: World): string | null {
  try {
    return listInvariantViolations(world)[0] ?? null;
  } catch (error) {
    return messageOf(error);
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

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

function fail(code: SaveError['code'], path: string, detail: string): Result<never, SaveError> {
  return err({ code, path, detail });
}
