import type { Session } from '#session';
import { withProductVersion } from '#version';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';
import { downloadJson } from '../../shell/download.ts';
import { prepareDesignScores } from '../design-scores/prepare-design-scores.ts';

/** Downloads a run's save. Only the save of a finished run includes a report. */
export async function exportRun(storage: KeyValueStore, session: Session): Promise<void> {
  if (session.frame().world.goal.outcome !== 'running') await prepareDesignScores(storage, session);
  downloadJson(`${session.level.id}-${session.seed}.json`, withProductVersion(session.save()));
}
