import { loadConsoles } from '../play/load-consoles.ts';
import { loadSceneCode } from '../rack-room/scene-code.ts';
import type { SentPaper } from './held-record.ts';

/** Fetches what the tasks of an exam will need: a candidate who loses his line goes on. What fails here is asked for again where it is needed. */
export async function preloadTasks({ sitting, items, levels }: SentPaper): Promise<void> {
  const hasRooms = sitting.tasks.some(({ kind }) => kind === 'room');
  if (items.some(({ kind }) => kind === 'hotArea')) await import('../questions/hot-area/hot-area.tsx');
  if (!hasRooms) return;
  await Promise.all([import('../exam/exam-room.tsx'), loadSceneCode()]);
  const { preloadConsoles } = await loadConsoles();
  await preloadConsoles([...new Set(levels.flatMap(({ tools }) => tools))]);
}
