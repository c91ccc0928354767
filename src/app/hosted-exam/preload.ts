import { loadConsoles } from '../play/load-consoles.ts';
import { loadSceneCode } from '../rack-room/scene-code.ts';
import type { SentPaper } from './held-record.ts';

/**
 * Preloads the code for an exam's tasks so that the candidate can continue offline. Anything that fails to
 * load is requested again when it is needed.
 */
export async function preloadTasks({ sitting, items, levels }: SentPaper): Promise<void> {
  const hasRooms = sitting.tasks.some(({ kind }) => kind === 'room');
  if (items.some(({ kind }) => kind === 'hotArea')) await import('../questions/hot-area/hot-area.tsx');
  if (!hasRooms) return;
  await Promise.all([import('../exam/exam-room.tsx'), loadSceneCode()]);
  const { preloadConsoles } = await loadConsoles();
  await preloadConsoles([...new Set(levels.flatMap(({ tools }) => tools))]);
}
