import { compileForEditorPlayMode, createLevelFileReader, parseLevelFiles } from '#authoring';
import { i18n, selectTranslation } from '#i18n';
import { err, ok, type Result } from '#kernel';
import { levelLanguages } from '#levels';
import { getInitialWorld } from '#session';
import {
  compileParsedCustomLevel,
  encodeFilesAsUtf8,
  summarizeCustomLevel,
} from '../../game/custom-levels/compile-custom-level.ts';
import { getUnusedLevelId, SANDBOX_LAB_NAME } from '../../game/custom-levels/create-level.ts';
import { type LocalizedLevelError, localizeLevelError } from '../../game/custom-levels/import-levels.ts';
import { saveCustomLevel } from '../../game/custom-levels/level-store.ts';
import { getEditorPlayModeText } from '../../game/custom-levels/load-custom-level.ts';
import { createRandomSeed } from '../../game/random-seed.ts';
import type { AppServices } from '../../platform/services.ts';
import { toCustomLevelId } from '../../platform/store/custom-level-index.ts';
import type { RunAnalysis } from './analyze-run.ts';
import { needsRepair } from './fault-causes.ts';
import type { LabCause } from './lab-cause.ts';
import { createLabFiles } from './lab-files.ts';

export type SaveLabError =
  | { readonly kind: 'invalid'; readonly problems: readonly LocalizedLevelError[] }
  | { readonly kind: 'notReproduced'; readonly causes: readonly LabCause[] };

/** Stores the lab as a custom level, after checking that its setup steps reproduce the causes. Returns its ID. */
export async function saveLab(
  services: AppServices,
  analysis: RunAnalysis,
): Promise<Result<string, SaveLabError>> {
  // A course plan refers to its labs by ID, so labs from different browsers must not share one.
  const id = getUnusedLevelId(services, `${SANDBOX_LAB_NAME}-${createRandomSeed()}`);
  const language = levelLanguages.find((one) => one === i18n.language) ?? 'en';
  const sandboxText = selectTranslation(analysis.session.level.texts, language) ?? { title: '', plan: [] };
  const files = createLabFiles(analysis, id, language, sandboxText);
  const parsed = parseLevelFiles(createLevelFileReader(encodeFilesAsUtf8(files), ''));
  const level = compileForEditorPlayMode('solve', parsed, getEditorPlayModeText('solve'));
  if (!level.ok) return err({ kind: 'invalid', problems: level.error.map(localizeLevelError) });
  const world = getInitialWorld(level.value, 1);
  const causes = analysis.causes.filter(({ injected }, index) =>
    injected === undefined
      ? world.goal.incident?.causes[index]?.fixedAt !== null
      : !needsRepair(world, injected.fault, injected.hit),
  );
  if (causes.length > 0) return err({ kind: 'notReproduced', causes });
  const levelId = toCustomLevelId(id);
  await saveCustomLevel(services, levelId, files, summarizeCustomLevel(compileParsedCustomLevel(parsed)));
  return ok(levelId);
}
