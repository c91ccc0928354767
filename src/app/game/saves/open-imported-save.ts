import { levelIndex, loadLevel } from 'virtual:levels';
import { describeSaveFileError } from '#content';
import { t, translate } from '#i18n';
import { err, isRecord, ok, type Result } from '#kernel';
import { resumeAnySave } from '#released';
import { replayHistory, type SaveError, type Session } from '#session';
import { canPlayLevel } from '../../platform/routes/page-host.ts';
import { findSandboxId, isSandboxLevelId } from '../../platform/routes/sandbox-ids.ts';
import type { AppServices } from '../../platform/services.ts';
import { isCustomLevelId } from '../../platform/store/custom-level-index.ts';
import { isLocalLevel, sharesTitle } from '../custom-levels/level-identity.ts';
import { isHistoryPending } from '../history/prepare-history.ts';

/** Opens and verifies a save from a file, or returns a description of the problem. */
export async function openImportedSave(save: unknown): Promise<Result<Session, string>> {
  const savedId = isRecord(save) ? save['levelId'] : undefined;
  if (typeof savedId === 'string' && !canPlayLevel(savedId)) return err(t('app:import.notInPackage'));
  const builtIn = levelIndex.find(({ id }) => id === savedId);
  const level = builtIn === undefined ? null : await loadLevel(builtIn.id);
  const opened = await resumeAnySave(save, () => level);
  if (!opened.ok) return err(describeImportError(opened.error));
  const session = opened.value;
  // A long run is verified in a worker later, so that it opens without a wait.
  const replayed = isHistoryPending(session)
    ? null
    : session.savedHistory && replayHistory(session.savedHistory.request);
  return replayed?.ok === false ? err(describeImportError(replayed.error)) : ok(session);
}

/** Whether this browser has the custom level or sandbox template that a run needs. */
export async function hasLevelOf(services: AppServices, session: Session): Promise<boolean> {
  const { id } = session.level;
  if (isSandboxLevelId(id)) return findSandboxId(id) !== null;
  // The author may have edited the level since the run was saved, so the same title is enough.
  const isKnown = !isCustomLevelId(id) || sharesTitle(session, services.ownLevels.get()[id]?.text);
  return isKnown || isLocalLevel(services, session);
}

/** The errors that mean that a file is damaged, as opposed to one from a different version or level. */
const DAMAGE_CODES: readonly SaveError['code'][] = ['notJson', 'malformed', 'actor', 'seal', 'hash'];

function describeImportError(error: SaveError): string {
  const problem = describeSaveFileError(error, translate);
  return DAMAGE_CODES.includes(error.code) ? t('app:import.invalidSave', { problem }) : problem;
}
