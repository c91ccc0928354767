import { openWorkshop, type Workshop } from '#authoring';
import { loadTexts, t } from '#i18n';
import type { CompiledLevel, LevelText, ProvableLevel } from '#levels';
import type { Keeper } from '../store/keeper.ts';
import { levelOfWorkshop } from '../store/own-levels.ts';
import { bytesOf, checkLevel } from './compile-own.ts';
import { readOwnLevel } from './level-store.ts';

/**
 * Compiles a custom level for an authoring mode, in which the author records its hardware, setup steps or
 * solution.
 */
export async function loadWorkshop(
  keeper: Keeper,
  workshopId: string,
  workshop: Workshop,
): Promise<CompiledLevel> {
  await loadTexts('editor');
  const files = await readOwnLevel(keeper, levelOfWorkshop(workshopId));
  if (files === null) throw new Error(`There is no level ${JSON.stringify(workshopId)}`);
  const { parsed } = await checkLevel(bytesOf(files), '');
  const level = openWorkshop(workshop, parsed, workshopText(workshop));
  if (level.ok) return { ...level.value, id: workshopId };
  const [{ file, line, code } = { file: '', line: 0, code: '' }] = level.error;
  throw new Error(`The rack room cannot be opened: ${file}:${line}: ${code}`);
}

/** Returns the title, briefing and hints that are shown in an authoring mode. */
export function workshopText(workshop: Workshop): LevelText {
  const hints = [t('editor:workshop.hint1'), t('editor:workshop.hint2'), t('editor:workshop.hint3')];
  const title = t(`editor:workshop.${workshop}.title`);
  return {
    title,
    summary: title,
    briefing: [t(`editor:workshop.${workshop}.briefing`)],
    plan: [],
    objectives: { made: { title, hints } },
    lessons: [],
  };
}

/** Loads and compiles a custom level so that it can be played or validated. */
export async function loadOwnLevel(keeper: Keeper, levelId: string): Promise<ProvableLevel> {
  const files = await readOwnLevel(keeper, levelId);
  if (files === null) throw new Error(`There is no level ${JSON.stringify(levelId)}`);
  const { compiled } = await checkLevel(bytesOf(files), '');
  if (compiled.ok) return { ...compiled.value, id: levelId };
  const [{ file, line, code } = { file: '', line: 0, code: '' }] = compiled.error;
  throw new Error(`${levelId} cannot be played: ${file}:${line}: ${code}`);
}
