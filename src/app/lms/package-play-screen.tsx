import { useCallback, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { getRemainingRuns } from '#lms';
import { tabHandoverCount } from '../game/active-game.ts';
import { archiveLevelRun } from '../game/level-runs.ts';
import { SaveErrorPage } from '../game/saves/save-error-page.tsx';
import { navigate } from '../platform/routes/use-route.ts';
import { useServices } from '../platform/services.ts';
import { useStore } from '../platform/store/external-store.ts';
import { OpenInOtherTabNotice } from '../play/room/other-tab.tsx';
import { GameLayout } from '../play/room/room-screen.tsx';
import { LoadingScreen } from '../shell/loading-screen.tsx';
import { useResolvedValue } from '../shell/use-resolved-value.ts';
import { updateLmsStatus } from './lms-status.ts';
import { openPackageLab, type PlayRoute } from './open-package-lab.ts';
import type { PackageAttempt } from './package-attempt.ts';

/** Shows the rack room of a lab in a SCORM package. */
export function PackagePlayScreen(props: { readonly attempt: PackageAttempt; readonly route: PlayRoute }) {
  const { t } = useTranslation('lms');
  const { attempt, route } = props;
  const { levelId } = route;
  const services = useServices();
  const [openings, setOpenings] = useState(0);
  const [isRestarted, setRestarted] = useState(false);
  const remaining = getRemainingRuns(attempt.config, useStore(attempt.grades), levelId);
  const handovers = useStore(tabHandoverCount);
  const entry = useResolvedValue(
    // A restart drops a chosen seed, so it leads from a practice run to a graded one.
    () => openPackageLab(services, attempt, isRestarted ? { ...route, seed: null } : route),
    `${levelId}#${openings}/${handovers}`,
  );
  useEffect(() => {
    if (entry?.kind === 'ended') navigate({ screen: 'debrief', levelId }, 'replace');
    if (entry?.kind !== 'game') return;
    updateLmsStatus({ run: { levelId, isGraded: entry.isGraded } });
    return () => updateLmsStatus({ run: null });
  }, [entry, levelId]);

  const reopen = useCallback(() => setOpenings((count) => count + 1), []);
  const restart = async () => {
    await archiveLevelRun(services, levelId);
    setRestarted(true);
    reopen();
  };
  const onRestart = () => void restart();
  if (entry === null || entry.kind === 'ended') return <LoadingScreen />;
  if (entry.kind === 'otherTab') return <OpenInOtherTabNotice levelId={levelId} onLockAcquired={reopen} />;
  if (entry.kind === 'saveProblem')
    return <SaveErrorPage levelId={levelId} problem={entry} onRestart={onRestart} />;
  const next = Number.isFinite(remaining)
    ? t(remaining > 0 ? 'restart.usesAttempt' : 'restart.noneLeft')
    : '';
  const warning = entry.isGraded ? `${t('restart.graded')} ${next}` : undefined;
  return <GameLayout key={openings} game={entry.game} onRestart={onRestart} restartWarning={warning} />;
}
