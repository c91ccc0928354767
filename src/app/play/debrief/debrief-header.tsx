import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Medal, ScoreReport } from '#domain';
import type { CompiledLevel } from '#levels';
import { canPlayOnYourOwn, getLevelActivity, type Session } from '#session';
import { archiveLevelRun, useResumeRoute } from '../../game/level-runs.ts';
import { drawLevelSeed } from '../../game/level-seed.ts';
import { useCompiledLevelTitle } from '../../game/level-text.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { useServices } from '../../platform/services.ts';
import { ContinueLink } from '../../shell/continue-link.tsx';
import { ActionButton, LinkButton } from '../../shell/controls/button.tsx';
import { MedalBadge } from '../../shell/medal-badge.tsx';

interface Props {
  readonly session: Session;
  readonly report: ScoreReport;
  /** A link to the previous page, when showing another person's run. */
  readonly back: ReactNode;
  /** The controls that replace the retry buttons in a class. */
  readonly classControls: ReactNode;
  /** Whether an instructor is reading a trainee's debrief. */
  readonly isWatched: boolean;
}

/** Shows the outcome, the medal, and what the trainee can do next. */
export function DebriefHeader({ session, report, back, classControls, isWatched }: Props) {
  const { t } = useTranslation('debrief');
  const { outcome, medal } = report;
  const resumeRoute = useResumeRoute(session);
  const canResume = outcome === 'running' && back === undefined;
  return (
    <DebriefHeading
      level={session.level}
      title={t(outcome === 'running' && !canResume ? 'outcome.unfinished' : `outcome.${outcome}`)}
      summary={isWatched && <p className="debrief-when">{t('watched')}</p>}
      medal={outcome === 'won' ? medal : null}
    >
      {back}
      {canResume && (
        <LinkButton kind="primary" href={hrefOf(resumeRoute)}>
          {t('actions.goOn')}
        </LinkButton>
      )}
      {classControls}
      {back === undefined && classControls === undefined && <SoloActions session={session} report={report} />}
    </DebriefHeading>
  );
}

/** The heading of any debrief. `children` are its actions. */
export function DebriefHeading(props: {
  readonly level: CompiledLevel;
  readonly title: string;
  readonly medal: Medal | null;
  readonly summary?: ReactNode;
  readonly children: ReactNode;
}) {
  const { t } = useTranslation('debrief');
  const { title, lang } = useCompiledLevelTitle(props.level);
  const { medal } = props;
  return (
    <header className="app-page-header">
      <div className="verdict-head">
        {medal !== null && <span className="medal verdict-disc" data-medal={medal} />}
        <div>
          <p className="app-eyebrow" lang={lang}>
            {title}
          </p>
          <div className="debrief-outcome">
            <h1>{props.title}</h1>
            {medal !== null && <MedalBadge medal={medal} size="large" />}
          </div>
          {props.summary}
        </div>
      </div>
      <nav className="app-row" aria-label={t('actions.label')}>
        {props.children}
      </nav>
    </header>
  );
}

/** Returns a function that starts the run's level again in solo mode. */
export function usePlayAgain({ session, report }: Pick<Props, 'session' | 'report'>) {
  const services = useServices();
  const levelId = session.level.id;
  return async (seed: number) => {
    await archiveLevelRun(services, levelId);
    navigate({ screen: 'play', levelId, seed, onYourOwn: report.onYourOwn !== undefined });
  };
}

function SoloActions({ session, report }: Pick<Props, 'session' | 'report'>) {
  const { t } = useTranslation('debrief');
  const retry = usePlayAgain({ session, report });
  const { level } = session;
  const offersOwnRun =
    report.outcome === 'won' && !report.onYourOwn && canPlayOnYourOwn(getLevelActivity(level), level);
  return (
    <>
      <ActionButton onPress={() => void retry(session.seed)}>{t('actions.sameSeed')}</ActionButton>
      {offersOwnRun ? (
        <LinkButton href={hrefOf({ screen: 'briefing', levelId: level.id, onYourOwn: true })}>
          {t('own.offer')}
        </LinkButton>
      ) : (
        <ActionButton onPress={() => void retry(drawLevelSeed(level))}>{t('actions.newSeed')}</ActionButton>
      )}
      {report.outcome !== 'running' && (
        <ContinueLink afterId={session.level.id} kind={report.outcome === 'won' ? 'primary' : undefined} />
      )}
    </>
  );
}
