import { compileForEditorPlayMode, type EditorPlayMode } from '#authoring';
import { loadTranslations, t } from '#i18n';
import type { CompiledLevel, LevelText, LevelWithFaultyRuns } from '#levels';
import { stripEditorPlaySuffix } from '../../platform/store/custom-level-index.ts';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';
import { compileCustomLevel, encodeFilesAsUtf8 } from './compile-custom-level.ts';
import { readCustomLevelFiles } from './level-store.ts';

/**
 * Compiles a custom level for an authoring mode, in which the author records its hardware, setup steps or
 * solution.
 */
export async function loadEditorPlayLevel(
  store: KeyValueStore,
  authoringId: string,
  mode: EditorPlayMode,
): Promise<CompiledLevel> {
  await loadTranslations();
  const files = await readCustomLevelFiles(store, stripEditorPlaySuffix(authoringId));
  if (files === null) throw new Error(`There is no level ${JSON.stringify(authoringId)}`);
  const { parsed } = await compileCustomLevel(encodeFilesAsUtf8(files), '');
  const level = compileForEditorPlayMode(mode, parsed, getEditorPlayModeText(mode));
  if (level.ok) return { ...level.value, id: authoringId };
  const [{ file, line, code } = { file: '', line: 0, code: '' }] = level.error;
  throw new Error(`The rack room cannot be opened: ${file}:${line}: ${code}`);
}

/** Returns the title, briefing and hints that are shown in an authoring mode. */
export function getEditorPlayModeText(mode: EditorPlayMode): LevelText {
  const hints = [t('editor:workshop.hint1'), t('editor:workshop.hint2'), t('editor:workshop.hint3')];
  const title = t(`editor:workshop.${mode}.title`);
  return {
    title,
    summary: title,
    briefing: [t(`editor:workshop.${mode}.briefing`)],
    plan: [],
    objectives: { made: { title, hints } },
    lessons: [],
  };
}

/** Loads and compiles a custom level so that it can be played or validated. */
export async function loadCustomLevel(store: KeyValueStore, levelId: string): Promise<LevelWithFaultyRuns> {
  const files = await readCustomLevelFiles(store, levelId);
  if (files === null) throw new Error(`There is no level ${JSON.stringify(levelId)}`);
  const { compiled } = await compileCustomLevel(encodeFilesAsUtf8(files), '');
  if (compiled.ok) return { ...compiled.value, id: levelId };
  const [{ file, line, code } = { file: '', line: 0, code: '' }] = compiled.error;
  throw new Error(`${levelId} cannot be played: ${file}:${line}: ${code}`);
}
