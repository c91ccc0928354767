import { useTranslation } from 'react-i18next';
import { getLevelActivity, getOutcome, type Session } from '#session';
import { archiveLevelRun, loadLatestRun } from '../game/level-runs.ts';
import { drawLevelSeed } from '../game/level-seed.ts';
import { closeGame } from '../game/run-actor.ts';
import { navigate } from '../platform/routes/use-route.ts';
import { useServices } from '../platform/services.ts';
import { hasGradedRunInProgress } from '../platform/store/runs.ts';
import { DebriefScreen } from '../play/debrief/debrief-screen.tsx';
import { DebriefView } from '../play/debrief/debrief-view.tsx';
import { ContinueLink } from '../shell/continue-link.tsx';
import { ActionButton } from '../shell/controls/button.tsx';
import { LoadingScreen } from '../shell/loading-screen.tsx';
import { Redirect } from '../shell/redirect.tsx';
import { useResolvedValue } from '../shell/use-resolved-value.ts';
import type { PackageAttempt } from './package-attempt.ts';
import { canStartGradedRun } from './package-lab-request.ts';

interface Props {
  readonly attempt: PackageAttempt;
  readonly levelId: string;
}

/** Shows the debrief of a lab in a SCORM package. Under policy 2, a graded run has none until it ends. */
export function PackageDebriefScreen({ attempt, levelId }: Props) {
  const services = useServices();
  const hasRestrictions = attempt.grades.get().policy === 2;
  const opened = useResolvedValue(async () => {
    // Closing the game stores its final state, and discards a run that has not started.
    await closeGame(services);
    const isWithheld = hasRestrictions && (await hasGradedRunInProgress(services.storage, levelId));
    return isWithheld ? 'withheld' : loadLatestRun(services, levelId);
  }, levelId);
  if (opened === null) return <LoadingScreen />;
  if (opened === 'withheld') return <Redirect to={{ screen: 'play', levelId, seed: null }} />;
  if (!opened.ok || opened.value === null) return <DebriefScreen levelId={levelId} />;
  const session = opened.value;
  const retry = <NextRunActions attempt={attempt} levelId={levelId} session={session} />;
  const hasClusterView = attempt.config.outline?.labs[levelId]?.clusterView ?? true;
  return <DebriefView mode="lms" session={session} classRun={{ panel: null, retry, hasClusterView }} />;
}

function NextRunActions({ attempt, levelId, session }: Props & { readonly session: Session }) {
  const { t } = useTranslation(['lms', 'debrief', 'grading']);
  const services = useServices();
  const outcome = getOutcome(session);
  const isGraded = canStartGradedRun(attempt, levelId);
  const isSameSeedGraded = isGraded && attempt.grades.get().policy === 1;
  const canForfeit = isGraded && !isSameSeedGraded && getLevelActivity(session.level).hasDiagnosis;
  const start = async (seed: number | null) => {
    await archiveLevelRun(services, levelId);
    navigate({ screen: 'play', levelId, seed });
  };
  return (
    <>
      {canForfeit && <p className="app-text">{t('grading:package.explained')}</p>}
      <ActionButton onPress={() => void start(session.seed)}>
        {t(isSameSeedGraded ? 'debrief:actions.sameSeed' : 'lms:run.practiceSeed')}
      </ActionButton>
      <ActionButton onPress={() => void start(isGraded ? null : drawLevelSeed(session.level))}>
        {t(isGraded ? 'lms:run.startGraded' : 'debrief:actions.newSeed')}
      </ActionButton>
      {outcome !== 'running' && (
        <ContinueLink afterId={levelId} kind={outcome === 'won' ? 'primary' : undefined} />
      )}
    </>
  );
}
