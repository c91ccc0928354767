import type { CompiledLevel } from '#levels';
import { HttpError } from './requests.ts';

/** The levels that the server can load by id. */
export interface LevelProvider {
  /** Lists only the custom levels in the data folder. `load` also finds built-in levels. */
  ids(): readonly string[];
  load(id: string): CompiledLevel | null;
}

/** Loads the level that a request names, or rejects the request. */
export function loadLevelOrThrow(levels: LevelProvider, id: string): CompiledLevel {
  const level = levels.load(id);
  if (level !== null) return level;
  const exists = levels.ids().includes(id);
  throw new HttpError(exists ? 400 : 404, exists ? 'brokenLevel' : 'noLevel', id);
}
