import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { formatNumber } from '#i18n';
import type { LevelProgress } from '../../progress/progress.ts';
import { hrefOf } from '../../routes/route.ts';
import { useServices } from '../../services/services.ts';
import { LevelMetadataLine } from '../../shell/level-metadata-line.tsx';
import { formatLevelNumber, useLevelTitleLookup } from '../../shell/level-title.ts';
import { MedalBadge } from '../../shell/medal-badge.tsx';
import { USER_MS_PER_MINUTE } from '../../shell/user-minutes.ts';
import { useStore } from '../../store/external-store.ts';
import { getRunSeed, type RunRecord } from '../../store/runs.ts';

/** A course map card with a level's summary, best result and links. */
export function LevelCard(props: {
  readonly levelId: string;
  readonly progress: LevelProgress;
  readonly run: RunRecord | null;
  /** Extra content, shown below the links. */
  readonly children: ReactNode;
}) {
  const { t } = useTranslation('app');
  const { title, summary } = useLevelTitleLookup()(props.levelId);
  const { medal, bestLostUserMs, wins } = props.progress;
  const number = formatLevelNumber(props.levelId);
  const titleId = `level-${props.levelId}`;
  const custom = useStore(useServices().ownLevels)[props.levelId];
  return (
    <article className="app-card course-card" aria-labelledby={titleId} data-mastered={wins > 0}>
      <div className="course-card-head">
        <p className="app-eyebrow">{t(custom === undefined ? 'course.level' : 'own.number', { number })}</p>
        {wins === 0 && <p className="course-count">{t('course.notYet')}</p>}
      </div>
      <h3 id={titleId}>{title}</h3>
      <p className="course-summary">{summary}</p>
      <LevelMetadataLine levelId={props.levelId} />
      {bestLostUserMs !== null && (
        <dl className="course-facts">
          <div>
            <dt>{t('course.bestMedal')}</dt>
            <dd>
              <MedalBadge medal={medal} />
            </dd>
          </div>
          <div>
            <dt>{t('course.bestLoss')}</dt>
            <dd>{t('shell.userMinutes', { value: formatNumber(bestLostUserMs / USER_MS_PER_MINUTE) })}</dd>
          </div>
        </dl>
      )}
      {custom?.isReady === false && <p className="course-summary">{t('own.broken')}</p>}
      {custom?.isReady !== false && <LevelLinks levelId={props.levelId} run={props.run} titleId={titleId} />}
      {props.children}
    </article>
  );
}

/** Links to resume the run, read the briefing, or open the latest debrief. */
function LevelLinks(props: {
  readonly levelId: string;
  readonly run: RunRecord | null;
  readonly titleId: string;
}) {
  const { t } = useTranslation('app');
  const { titleId } = props;
  const isRunning = props.run?.outcome === 'running';
  const seed = props.run === null ? null : getRunSeed(props.run);
  return (
    <div className="app-row">
      {isRunning && (
        <a
          className="app-button"
          data-kind="primary"
          aria-describedby={titleId}
          href={hrefOf({ screen: 'play', levelId: props.levelId, seed: null })}
        >
          {seed === null ? t('course.resume') : t('course.resumeSeed', { seed })}
        </a>
      )}
      <a
        className="app-button"
        data-kind={isRunning ? undefined : 'primary'}
        aria-describedby={titleId}
        href={hrefOf({ screen: 'briefing', levelId: props.levelId })}
      >
        {t('course.briefing')}
      </a>
      {props.run !== null && !isRunning && (
        <a
          className="app-button"
          aria-describedby={titleId}
          href={hrefOf({ screen: 'debrief', levelId: props.levelId })}
        >
          {t('course.lastDebrief')}
        </a>
      )}
    </div>
  );
}
