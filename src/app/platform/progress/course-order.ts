import { type ModuleIndexEntry, moduleIndex } from 'virtual:learning-path';
import { levelIndex } from 'virtual:levels';
import { canPlayOnYourOwn, levelActivities } from '#session/activities';

/** The built-in levels in the order in which the learning path teaches them. */
export const levelsInTeachingOrder = moduleIndex.flatMap(({ labs }) =>
  labs.flatMap((lab) => levelIndex.filter(({ id }) => id === lab)),
);

/** The labs that were added to a module after its release, and without which it is complete. */
export const optionalLabIds: readonly string[] = moduleIndex.flatMap(({ optionalLabs = [] }) => optionalLabs);

/** Whether a lab only offers more practice, and is therefore off its track's main path. */
export const isExtraLab = (levelId: string): boolean =>
  moduleIndex.some(({ extraLabs }) => extraLabs?.includes(levelId));

/** The labs of the modules that need no other, and without which the course is complete. */
const standaloneLabIds = moduleIndex.flatMap(({ standalone, labs }) => (standalone ? labs : []));

/** The levels of the main course, in teaching order. */
export const mainCourseLevels = levelsInTeachingOrder.filter(({ id }) => !standaloneLabIds.includes(id));

export const findModule = (moduleId: string): ModuleIndexEntry | undefined =>
  moduleIndex.find(({ id }) => id === moduleId);

/** Returns the module that a level belongs to. Custom levels belong to none. */
export const findModuleOfLevel = (levelId: string): ModuleIndexEntry | undefined =>
  moduleIndex.find(({ labs }) => labs.includes(levelId));

export const findLevel = (levelId: string) => levelIndex.find(({ id }) => id === levelId);

/** Whether a built-in level can be played on your own, which is how its mark is earned. */
export function offersMark(levelId: string): boolean {
  const level = findLevel(levelId);
  return level !== undefined && canPlayOnYourOwn(levelActivities[level.kind], level);
}

/** Lists a module's labs by number. The extra labs come last, so that a track counts without gaps. */
export const listNumberedLabs = ({ labs }: ModuleIndexEntry): readonly string[] =>
  labs.toSorted((a, b) => Number(isExtraLab(a)) - Number(isExtraLab(b)));

/** Returns the number that trainees see for a lab, such as `2.1`, or null for a custom level. */
export function formatLabNumber(levelId: string): string | null {
  const module = findModuleOfLevel(levelId);
  return module === undefined ? null : `${module.number}.${listNumberedLabs(module).indexOf(levelId) + 1}`;
}
