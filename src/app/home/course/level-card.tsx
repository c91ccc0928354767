import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { formatNumber } from '#i18n';
import { offersMark } from '../../platform/progress/course-order.ts';
import { getLevelProgress } from '../../platform/progress/progress.ts';
import { readLmsPackage } from '../../platform/routes/page-host.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { getRunSeed, type RunRecord } from '../../platform/store/runs.ts';
import { LinkButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { formatDesignScores } from '../../shell/design-scores-text.ts';
import { LevelMetadataLine } from '../../shell/level-metadata-line.tsx';
import { formatLevelNumber, useLevelTitleLookup } from '../../shell/level-title.ts';
import { MedalBadge } from '../../shell/medal-badge.tsx';
import { USER_MS_PER_MINUTE } from '../../shell/user-minutes.ts';
import { ArchivedRunList } from './archived-run-list.tsx';
import type { CourseLevel } from './use-course-levels.ts';
import './level-card.css';

/** A library tile with a level's summary and best result. Its title links to the briefing. */
export function LevelCard(props: {
  readonly level: CourseLevel;
  readonly onArchiveChange: () => void;
  /** Extra content, shown below the links. */
  readonly children?: ReactNode;
}) {
  const { t } = useTranslation('app');
  const { id, labNumber, run, state, archivedRuns } = props.level;
  const { title, summary, lang } = useLevelTitleLookup()(id);
  const titleId = `level-${id}`;
  const custom = useStore(useServices().ownLevels)[id];
  const Heading = labNumber === null ? 'h3' : 'h4';
  const isBroken = custom?.isReady === false;
  return (
    <Card as="article" className="course-card" aria-labelledby={titleId} data-state={state}>
      <div className="course-card-main">
        <span className="course-card-rack">
          <span className="u-hidden">
            {t(labNumber === null ? 'own.number' : 'course.lab', { number: '' })}
          </span>
          {labNumber ?? formatLevelNumber(id)}
        </span>
        <Heading id={titleId} lang={lang}>
          {isBroken ? title : <a href={hrefOf({ screen: 'briefing', levelId: id })}>{title}</a>}
        </Heading>
        <p className="course-summary" lang={lang}>
          {summary}
        </p>
        <LevelMetadataLine levelId={id} />
        <div className="course-card-result">
          <BestResult level={props.level} />
          <LabMark levelId={id} titleId={titleId} />
        </div>
      </div>
      <div className="course-card-actions">
        {isBroken && <p>{t('own.broken')}</p>}
        {!isBroken && run !== null && <LatestRunLink run={run} titleId={titleId} />}
        <ArchivedRunList runs={archivedRuns} onChange={props.onArchiveChange} />
        {props.children}
      </div>
    </Card>
  );
}

/** Shows a lab's mark or, if the lab is completed without it, links to the run that earns it. */
export function LabMark({ levelId, titleId }: { readonly levelId: string; readonly titleId: string }) {
  const { t } = useTranslation('app');
  const { wins, hasMark } = getLevelProgress(useStore(useServices().progress), levelId);
  if (hasMark)
    return (
      <span className="course-mark">
        <span aria-hidden="true">✦ </span>
        {t('course.mark')}
      </span>
    );
  if (wins === 0 || !offersMark(levelId)) return null;
  return (
    <a href={hrefOf({ screen: 'briefing', levelId, onYourOwn: true })} aria-describedby={titleId}>
      {t('course.onYourOwn')}
    </a>
  );
}

function BestResult({ level }: { readonly level: CourseLevel }) {
  const { t } = useTranslation('app');
  const { medal, bestLostUserMs, bestDesign, diagnosis, realTimeMedal } = level.progress;
  if (level.state !== 'mastered')
    return <p>{t(level.state === 'running' ? 'course.running' : 'course.notYet')}</p>;
  return (
    <p>
      <span className="u-hidden">{t('course.bestMedal')}: </span>
      <MedalBadge medal={medal} />
      {bestLostUserMs !== null && (
        <>
          {' · '}
          <span className="u-hidden">{t('course.bestLoss')}: </span>
          {t('shell.userMinutes', { value: formatNumber(bestLostUserMs / USER_MS_PER_MINUTE) })}
        </>
      )}
      {bestDesign !== undefined && ` · ${formatDesignScores(bestDesign)}`}
      {diagnosis === 'correct' && ` · ${t('course.diagnosed')}`}
      {realTimeMedal !== undefined && ` · ${t('course.realTime')}: ${t(`medal.${realTimeMedal}`)}`}
    </p>
  );
}

/** Links to the run in progress, or to the debrief if the run has ended. */
function LatestRunLink({ run, titleId }: { readonly run: RunRecord; readonly titleId: string }) {
  const { t } = useTranslation('app');
  const { levelId } = run;
  const isRunning = run.outcome === 'running';
  // In a SCORM package, the run may be graded, and its seed would allow a rehearsal.
  const seed = readLmsPackage() === null ? getRunSeed(run) : null;
  const resume = seed === null ? t('course.resume') : t('course.resumeSeed', { seed });
  return (
    <LinkButton
      className="course-card-run"
      size="small"
      kind={isRunning ? 'primary' : undefined}
      aria-describedby={titleId}
      href={hrefOf(isRunning ? { screen: 'play', levelId, seed: null } : { screen: 'debrief', levelId })}
    >
      {isRunning ? resume : t('course.lastDebrief')}
    </LinkButton>
  );
}
