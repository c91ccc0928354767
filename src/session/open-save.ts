import {
  checkInvariants,
  currentRules,
  mayGive,
  migrateWorld,
  type OldWorld,
  parseCommand,
  type Rules,
  type World,
} from '#domain';
import { canonical, err, hashOf, ms, ok, type Result } from '#kernel';
import type { CompiledLevel } from '#levels';
import { continueSession, restoreSession } from './create-session.ts';
import { dealLevel } from './deal-level.ts';
import { isReplayable, recordRun } from './recorded-run.ts';
import { sealOf } from './save-file.ts';
import { shapeErrorOf } from './save-shape.ts';
import type { FirstSaveFile, SaveError, SaveFile, Session } from './session-types.ts';

type Opened = Result<Session, SaveError>;

/** Saved state that cannot be reconstructed from the log. */
type Kept = Partial<Pick<SaveFile, 'base' | 'takenBack' | 'report'>>;

/**
 * Opens a save from JSON text or a parsed value. If the rules version is unchanged, replays the log and
 * verifies the hash. Otherwise, migrates the saved world and resumes from it. Errors include the path of the
 * invalid field.
 */
export function openSave(
  json: unknown,
  findLevel: (id: string) => CompiledLevel | null,
  rules: Rules = currentRules,
): Opened {
  const parsed = parseJson(json);
  if (!parsed.ok) return parsed;
  const wrong = shapeErrorOf(parsed.value);
  if (wrong !== null) return err(wrong);
  const save = parsed.value as FirstSaveFile | SaveFile;
  const { seal, ...content } = save;
  if (sealOf(content) !== seal) return fail('seal', 'seal', sealOf(content));
  const named = findLevel(save.levelId);
  const known = named && dealLevel(named, save.seed);
  if (save.version === 1) return openFirst(save, known, rules);
  if (save.level.id !== save.levelId) return fail('level', 'levelId', save.levelId);
  if (save.level.hash !== save.levelHash) return fail('levelChanged', 'levelHash', save.levelHash);
  // If the level hash is unchanged, use the current level for its updated text. Otherwise, use the saved
  // copy.
  const level =
    known?.hash === save.levelHash ? withSavedSolution(known, save.level) : { ...known, ...save.level };
  if (save.simVersion !== rules.version) return movedOn(save, level, rules);
  // A run that finished under earlier rules keeps the report that those rules produced.
  const finishedEarlier = save.base !== null && save.base.world.goal?.outcome !== 'running';
  return relived(save, level, { ...save, report: finishedEarlier ? save.report : null });
}

/** The solution is not part of the level hash, but it sets the loss that medals are measured against. */
function withSavedSolution(current: CompiledLevel, { reference }: CompiledLevel): CompiledLevel {
  // Runs from the editor and from hosted exams may have been saved without a solution.
  const isDifferent = reference?.length > 0 && canonical(reference) !== canonical(current.reference);
  return isDifferent ? { ...current, reference } : current;
}

function openFirst(save: FirstSaveFile, level: CompiledLevel | null, rules: Rules): Opened {
  if (save.simVersion !== rules.version) return fail('simVersion', 'simVersion', String(save.simVersion));
  if (level === null) return fail('level', 'levelId', save.levelId);
  if (level.hash !== save.levelHash) return fail('levelChanged', 'levelHash', save.levelHash);
  return relived(save, level, {});
}

function relived(save: FirstSaveFile | SaveFile, level: CompiledLevel, past: Kept): Opened {
  for (const [index, entry] of save.log.entries()) {
    const command = parseCommand(entry.command);
    if (command.ok) {
      if (mayGive(entry.actor, command.value.type)) continue;
      return fail('actor', `log[${index}].actor`, `${entry.actor}, ${command.value.type}`);
    }
    const { path, message } = command.error;
    return fail('malformed', `log[${index}].command${path === '' ? '' : `.${path}`}`, message);
  }
  try {
    const session = restoreSession(level, save.seed, save.log, ms(save.at), past);
    return session.hash() === save.hash ? ok(session) : fail('hash', 'hash', session.hash());
  } catch (error) {
    // A log that makes the engine throw cannot have been produced by the engine.
    return fail('hash', 'log', messageOf(error));
  }
}

/**
 * Resumes from the saved world, because replaying the log under different rules could give a different
 * result.
 */
function movedOn(save: SaveFile, level: CompiledLevel, rules: Rules): Opened {
  const found = hashOf(save.world);
  if (found !== save.hash) return fail('hash', 'world', found);
  const world = migrateWorld(save.world as unknown as OldWorld, save.simVersion, rules);
  if (world === null) return fail('simVersion', 'simVersion', String(save.simVersion));
  const problem = problemOf(world);
  if (problem !== null) return fail('malformed', 'world', problem);
  const criteria = save.base?.criteria;
  const base = {
    world,
    rules: save.simVersion,
    ...(isReplayable(save) ? { history: recordRun(save) } : {}),
    ...(criteria === undefined ? {} : { criteria }),
  };
  return ok(continueSession(level, save.seed, base, { ...save, takenBack: save.takenBack ?? 0 }));
}

function problemOf(world: World): string | null {
  try {
    return checkInvariants(world)[0] ?? null;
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
