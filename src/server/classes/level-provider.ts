import { createWorld } from '#domain';
import { type CompiledLevel, levelHashOf } from '#levels';
import { getLevelActivity } from '#session';
import { HttpError } from '../http/requests.ts';

/** The levels that the server can load by id. */
export interface LevelProvider {
  /** Lists only the custom levels in the data folder. `load` also finds built-in levels. */
  ids(): readonly string[];
  load(id: string): CompiledLevel | null;
}

/** Validates an uploaded level by checking its hash and creating a world from it. */
function validateUploadedLevel(uploaded: unknown): CompiledLevel {
  const level = uploaded as CompiledLevel;
  try {
    if (
      levelHashOf(level) === level.hash &&
      level.objectives.length > 0 &&
      !getLevelActivity(level).isGenerated
    ) {
      createWorld(level.setup, 1);
      return level;
    }
  } catch {
    // A level that throws is rejected in the same way as any other invalid level.
  }
  throw new HttpError(400, 'noLevel', String(level.id).slice(0, 80));
}

/** Returns the level that a request uploads or names, or rejects the request. */
export function loadLevelOrThrow(levels: LevelProvider, id: string, uploaded?: unknown): CompiledLevel {
  if (uploaded !== undefined) return validateUploadedLevel(uploaded);
  const level = levels.load(id);
  if (level !== null) return level;
  const exists = levels.ids().includes(id);
  throw new HttpError(exists ? 400 : 404, exists ? 'brokenLevel' : 'noLevel', id);
}
