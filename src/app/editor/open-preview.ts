import { instantiateLevel } from '#session';
import { loadAnyLevel } from '../game/custom-levels/load-any-level.ts';
import { archiveLevelRun, loadLatestRun } from '../game/level-runs.ts';
import { navigate } from '../platform/routes/use-route.ts';
import type { AppServices } from '../platform/services.ts';
import type { LevelDraft } from './draft.ts';

/** Opens the level's briefing. A run keeps its own copy of the level, so a run from before an edit is archived. */
export async function openPreview(services: AppServices, draft: LevelDraft): Promise<void> {
  if (!(await draft.checkNow())) return;
  const { levelId } = draft;
  const [level, run] = await Promise.all([
    loadAnyLevel(services.storage, levelId),
    loadLatestRun(services, levelId),
  ]);
  const session = run.ok ? run.value : null;
  if (session !== null && session.level.hash !== instantiateLevel(level, session.seed).hash)
    await archiveLevelRun(services, levelId);
  navigate({ screen: 'briefing', levelId });
}
