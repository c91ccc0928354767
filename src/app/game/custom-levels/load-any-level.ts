import { loadLevel } from 'virtual:levels';
import type { CompiledLevel } from '#levels';
import { isCustomLevelId, parseEditorPlayMode } from '../../platform/store/custom-level-index.ts';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';

/** Fetches a built-in level or compiles a custom one. The compiler is loaded only for custom levels. */
export async function loadAnyLevel(store: KeyValueStore, levelId: string): Promise<CompiledLevel> {
  if (!isCustomLevelId(levelId)) return loadLevel(levelId);
  const { loadCustomLevel, loadEditorPlayLevel } = await import('./load-custom-level.ts');
  const mode = parseEditorPlayMode(levelId);
  return mode === null ? loadCustomLevel(store, levelId) : loadEditorPlayLevel(store, levelId, mode);
}
