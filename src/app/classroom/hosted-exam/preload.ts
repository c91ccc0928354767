import { consoleIds } from '#levels';
import { loadSceneModule } from '../../play/rack-room/scene-module.ts';
import { loadConsoles } from '../../play/room/load-consoles.ts';
import type { CandidatePaper } from './hosted-exam-record.ts';

/**
 * Preloads the code for an exam's tasks so that the candidate can continue offline. Anything that fails to
 * load is requested again when it is needed.
 */
export async function preloadTaskModules({ sitting, items, levels }: CandidatePaper): Promise<void> {
  const hasLabs = sitting.tasks.some(({ kind }) => kind === 'room');
  const screens = items.flatMap(
    ({ screen, exhibit }) => screen ?? (exhibit?.kind === 'console' ? exhibit : []),
  );
  const hasClusterView = items.some(({ exhibit }) => exhibit?.kind === 'clusterView');
  if (!hasLabs && !hasClusterView && screens.length === 0) return;
  await Promise.all([
    screens.length > 0 && import('../../study/questions/hot-area/hot-area.tsx'),
    screens.length > 0 && import('../../study/questions/exhibit/console-exhibit.tsx'),
    hasClusterView && import('../../study/questions/exhibit/cluster-exhibit.tsx'),
    hasLabs && import('../../study/exam/exam-lab-screen.tsx'),
    levels.some(({ task }) => task?.rack) && import('../../study/exam/task/task-rack.tsx'),
    hasLabs && loadSceneModule(),
  ]);
  const { preloadConsoles } = await loadConsoles();
  const pictured = consoleIds.filter((id) => screens.some((screen) => screen.console === id));
  await preloadConsoles([...new Set([...pictured, ...levels.flatMap(({ tools }) => tools)])]);
}
