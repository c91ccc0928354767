import { useTranslation } from 'react-i18next';
import type { ScoreReport } from '#domain';
import { levelsInTeachingOrder } from '../progress/course-order.ts';
import { type LevelRecommendation, recommendNextLevel } from '../progress/next-level.ts';
import { addRunToProgress, getLevelProgress, type Progress } from '../progress/progress.ts';
import { canOpenRoute } from '../routes/page-host.ts';
import { hrefOf } from '../routes/route.ts';
import { useServices } from '../services/services.ts';
import { useStore } from '../store/external-store.ts';
import { LevelMetadataLine } from './level-metadata-line.tsx';
import { useLevelTitleLookup } from './level-title.ts';
import './next-level-card.css';

/** A run that has just ended. */
interface EndedRun {
  readonly levelId: string;
  readonly report: ScoreReport;
}

function nextAfter(progress: Progress, after: EndedRun | null): LevelRecommendation | null {
  if (after === null) return recommendNextLevel(levelsInTeachingOrder, progress);
  const { levelId, report } = after;
  // An imported run is not recorded in the progress, but a win still counts for this recommendation.
  const isCounted = getLevelProgress(progress, levelId).wins > 0;
  return recommendNextLevel(
    levelsInTeachingOrder,
    isCounted ? progress : addRunToProgress(progress, levelId, report),
  );
}

/** Returns the recommended next level, or null if there is none that the trainee can open. */
export function useNextLevel(after: EndedRun | null): LevelRecommendation | null {
  const next = nextAfter(useStore(useServices().progress), after);
  return next !== null && canOpenRoute({ screen: 'briefing', levelId: next.id }) ? next : null;
}

/** Links to the recommended next level and explains the recommendation. */
export function NextLevelCard() {
  const { t } = useTranslation('app');
  const textsOf = useLevelTitleLookup();
  const next = useNextLevel(null);
  const why = useReasonFormatter();
  if (next === null) return null;
  const { title } = textsOf(next.id);
  return (
    <section className="app-card next-card" aria-labelledby="next-level">
      <div>
        <h2 className="app-eyebrow" id="next-level">
          {t('next.title')}
        </h2>
        <p className="next-name">{title}</p>
        <p>{why(next)}</p>
        <LevelMetadataLine levelId={next.id} />
      </div>
      <a className="app-button" data-kind="primary" href={hrefOf({ screen: 'briefing', levelId: next.id })}>
        {t('next.go', { level: title })}
      </a>
    </section>
  );
}

function useReasonFormatter(): (next: LevelRecommendation) => string {
  const { t } = useTranslation('app');
  const textsOf = useLevelTitleLookup();
  const titleOf = (id: string): string => textsOf(id).title;
  return ({ why }) => {
    if (why.kind === 'first' || why.kind === 'medal') return t(`next.why.${why.kind}`);
    if (why.kind === 'firmer') return t('next.why.firmer', { level: titleOf(why.before) });
    const after = why.after === null ? null : t('next.why.ready', { level: titleOf(why.after) });
    const skill = why.skill === null ? null : t('next.why.skill', { skill: t(`course.skill.${why.skill}`) });
    return [after, skill].filter((part) => part !== null).join(' ') || t('next.why.order');
  };
}
