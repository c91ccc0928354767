import { editYaml, parseYaml } from '#authoring';
import type { FaultTarget } from '#domain';
import {
  compileCustomLevel,
  encodeFilesAsUtf8,
  summarizeCustomLevel,
} from '../../../game/custom-levels/compile-custom-level.ts';
import { createCustomLevel } from '../../../game/custom-levels/create-level.ts';
import { readCustomLevelFiles, saveCustomLevel } from '../../../game/custom-levels/level-store.ts';
import type { AppServices } from '../../../platform/services.ts';
import type { LessonStep } from './lesson-file.ts';

const FILE = 'level.yaml';

/** Converts a fault target to level file format, in which a duration has a unit (`takes`, not `takesMs`). */
function levelTarget(target: FaultTarget) {
  if (!('takesMs' in target)) return target;
  const { takesMs, ...fields } = target;
  return takesMs === undefined ? fields : { ...fields, takes: `${takesMs}ms` };
}

/**
 * Adds a lesson's faults to the text of `level.yaml`. Each occurs at a fixed time, regardless of the seed.
 */
export function addLessonFaults(level: string, steps: readonly LessonStep[]): string {
  const { faults } = (parseYaml(level, FILE).value ?? {}) as { readonly faults?: unknown };
  const before = Array.isArray(faults) ? (faults as readonly unknown[]) : [];
  const planned = steps.flatMap((step, index) => {
    if (!('fault' in step)) return [];
    const at = `${Math.round(step.minute * 60)}s`;
    return [
      { id: `lesson-${index + 1}`, kind: step.fault, target: levelTarget(step.target), delay: [at, at] },
    ];
  });
  return editYaml(level, ['faults'], [...before, ...planned]);
}

/** Creates a custom level by copying the lesson's level and adding its faults. Returns the new ID. */
export async function createLevelFromLesson(
  services: AppServices,
  from: string,
  steps: readonly LessonStep[],
): Promise<string> {
  const levelId = await createCustomLevel(services, from);
  const files = await readCustomLevelFiles(services.storage, levelId);
  if (files === null) throw new Error(`Level ${levelId} could not be saved`);
  const next = { ...files, [FILE]: addLessonFaults(files[FILE] ?? '', steps) };
  await saveCustomLevel(
    services,
    levelId,
    next,
    summarizeCustomLevel(await compileCustomLevel(encodeFilesAsUtf8(next), '')),
  );
  return levelId;
}
