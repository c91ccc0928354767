import { levelIndex } from 'virtual:levels';
import { useTranslation } from 'react-i18next';
import type { ScoreReport } from '#domain';
import { type NextLevel, nextLevel } from '../progress/next-level.ts';
import { type Progress, progressIn, withRun } from '../progress/progress.ts';
import { hrefOf } from '../routes/route.ts';
import { useServices } from '../services/services.ts';
import { useStore } from '../store/external-store.ts';
import { CourseFactsLine } from './course-facts-line.tsx';
import { useLevelTexts } from './level-title.ts';
import './next-card.css';

/** A run that has just ended. */
interface EndedRun {
  readonly levelId: string;
  readonly report: ScoreReport;
}

function nextAfter(progress: Progress, after: EndedRun | null): NextLevel | null {
  if (after === null) return nextLevel(levelIndex, progress);
  const { levelId, report } = after;
  if (report.outcome === 'lost') return { id: levelId, why: { kind: 'lost' } };
  // An imported run is not recorded in the progress, but a win still counts for this recommendation.
  const isCounted = progressIn(progress, levelId).wins > 0;
  return nextLevel(levelIndex, isCounted ? progress : withRun(progress, levelId, report));
}

/** Links to the recommended next level and explains the recommendation. */
export function NextCard({ after = null }: { readonly after?: EndedRun | null }) {
  const { t } = useTranslation('app');
  const textsOf = useLevelTexts();
  const progress = useStore(useServices().progress);
  const next = nextAfter(progress, after);
  const why = useWhy();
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
        <CourseFactsLine levelId={next.id} />
      </div>
      <a className="app-button" data-kind="primary" href={hrefOf({ screen: 'briefing', levelId: next.id })}>
        {t('next.go', { level: title })}
      </a>
    </section>
  );
}

function useWhy(): (next: NextLevel) => string {
  const { t } = useTranslation('app');
  const textsOf = useLevelTexts();
  const titleOf = (id: string): string => textsOf(id).title;
  return ({ why }) => {
    if (why.kind === 'first' || why.kind === 'medal' || why.kind === 'lost') return t(`next.why.${why.kind}`);
    if (why.kind === 'firmer') return t('next.why.firmer', { level: titleOf(why.before) });
    const after = why.after === null ? null : t('next.why.ready', { level: titleOf(why.after) });
    const skill = why.skill === null ? null : t('next.why.skill', { skill: t(`course.skill.${why.skill}`) });
    return [after, skill].filter((part) => part !== null).join(' ') || t('next.why.order');
  };
}
