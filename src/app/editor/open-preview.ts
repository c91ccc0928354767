import { instantiateLevel } from '#session';
import { archiveLevelRun, loadLatestRun } from '../game/level-runs.ts';
import { navigate } from '../platform/routes/use-route.ts';
import type { AppServices } from '../platform/services.ts';
import type { LevelDraft } from './draft.ts';

/** Opens the level's briefing. A run keeps its own copy of the level, so a run from before an edit is archived. */
export async function openPreview(services: AppServices, draft: LevelDraft): Promise<void> {
  const level = await draft.checkNow();
  if (level === null) return;
  const { levelId } = draft;
  const run = await loadLatestRun(services, levelId);
  const session = run.ok ? run.value : null;
  if (session !== null && session.level.hash !== instantiateLevel(level, session.seed).hash)
    await archiveLevelRun(services, levelId);
  navigate({ screen: 'briefing', levelId });
}
