import { useTranslation } from 'react-i18next';
import { areStepsHidden } from '#session';
import { archiveLevelRun, findClassDebriefRoute, loadLatestRun } from '../../game/level-runs.ts';
import { SaveErrorPage } from '../../game/saves/save-error-page.tsx';
import { hrefOf } from '../../platform/routes/route.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { useServices } from '../../platform/services.ts';
import { LinkButton } from '../../shell/controls/button.tsx';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { NoticePage } from '../../shell/notice-page.tsx';
import { Redirect } from '../../shell/redirect.tsx';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';
import { DebriefView } from './debrief-view.tsx';

/** Loads the level's latest run and shows its debrief. A class run's debrief is a page of the class. */
export function DebriefScreen({ levelId }: { readonly levelId: string }) {
  const { t } = useTranslation('debrief');
  const services = useServices();
  const opened = useResolvedValue(() => loadLatestRun(services, levelId), levelId);
  const classDebrief = findClassDebriefRoute(services, levelId);
  if (classDebrief !== null) return <Redirect to={classDebrief} />;
  if (opened === null) return <LoadingScreen />;
  if (!opened.ok) {
    const restart = async () => {
      await archiveLevelRun(services, levelId);
      navigate({ screen: 'play', levelId, seed: null });
    };
    return (
      <SaveErrorPage levelId={levelId} mode="solo" problem={opened.error} onRestart={() => void restart()} />
    );
  }
  if (opened.value !== null && areStepsHidden(opened.value.frame().world))
    return <Redirect to={{ screen: 'play', levelId, seed: null, onYourOwn: true }} />;
  if (opened.value !== null) return <DebriefView mode="solo" session={opened.value} />;
  return (
    <NoticePage
      tone="neutral"
      title={t('none.title')}
      actions={
        <LinkButton kind="primary" href={hrefOf({ screen: 'briefing', levelId })}>
          {t('none.briefing')}
        </LinkButton>
      }
    >
      <p>{t('none.body')}</p>
    </NoticePage>
  );
}
