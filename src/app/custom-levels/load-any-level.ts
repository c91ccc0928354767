import { loadLevel } from 'virtual:levels';
import type { CompiledLevel } from '#levels';
import type { Keeper } from '../store/keeper.ts';
import { isOwnId, workshopOf } from '../store/own-levels.ts';

/** Fetches a built-in level or compiles a custom one. The compiler is loaded only for custom levels. */
export async function loadAnyLevel(keeper: Keeper, levelId: string): Promise<CompiledLevel> {
  if (!isOwnId(levelId)) return loadLevel(levelId);
  const { loadOwnLevel, loadWorkshop } = await import('./load-own-level.ts');
  const workshop = workshopOf(levelId);
  return workshop === null ? loadOwnLevel(keeper, levelId) : loadWorkshop(keeper, levelId, workshop);
}
