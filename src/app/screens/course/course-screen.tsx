import { levelIndex } from 'virtual:levels';
import { useTranslation } from 'react-i18next';
import type { ChapterId } from '#levels';
import { DayCard } from '../../daily-challenge/day-card.tsx';
import { type LevelProgress, progressIn } from '../../progress/progress.ts';
import { hrefOf } from '../../routes/route.ts';
import { ImportButton } from '../../saves/import-button.tsx';
import { useServices } from '../../services/services.ts';
import { useLevelTexts } from '../../shell/level-title.ts';
import { NextCard } from '../../shell/next-card.tsx';
import { useKeptRuns } from '../../shell/use-kept-runs.ts';
import { useStore } from '../../store/external-store.ts';
import type { AsideRun, RunRecord } from '../../store/runs.ts';
import { AsideRuns } from './aside-runs.tsx';
import { inChapters, levelNumber } from './chapters.ts';
import { FloorPlan, type PlanState } from './floor-plan.tsx';
import { LevelCard } from './level-card.tsx';
import { OwnLevelsSection } from './own-levels-section.tsx';
import { useAsideRuns } from './use-aside-runs.ts';
import './course.css';

/** A level with its saved runs and progress. `aside` holds the archived runs. */
interface CourseLevel {
  readonly id: string;
  readonly chapter: ChapterId;
  readonly run: RunRecord | null;
  readonly aside: readonly AsideRun[];
  readonly progress: LevelProgress;
  readonly state: PlanState;
}

/** The course map: a level list and a floor plan with one row per chapter and one rack per level. */
export function CourseScreen({ unknown }: { readonly unknown: string | null }) {
  const { t } = useTranslation('app');
  const textsOf = useLevelTexts();
  const { progress: progressStore } = useServices();
  const progress = useStore(progressStore);
  const runs = useKeptRuns();
  const [asideRuns, readAsideAgain] = useAsideRuns();
  const levels: readonly CourseLevel[] = levelIndex.map(({ id, chapter }) => {
    const own = progressIn(progress, id);
    const run = runs?.find((one) => one.levelId === id) ?? null;
    const isMastered = own.wins > 0;
    const isRunning = run?.outcome === 'running';
    return {
      id,
      chapter,
      run,
      aside: asideRuns.filter((aside) => aside.run.levelId === id),
      progress: own,
      state: isMastered ? 'mastered' : isRunning ? 'running' : 'open',
    };
  });
  const chapters = inChapters(levels);
  return (
    <div className="app-screen">
      <main className="course" id="main" tabIndex={-1}>
        <div className="course-panel">
          <header>
            <h1>{t('course.title')}</h1>
            <p className="course-lead">{t('course.lead')}</p>
          </header>
          {unknown !== null && (
            <p className="app-notice course-notice" role="alert">
              {t('course.unknownAddress', { address: unknown })}
            </p>
          )}
          <WaysToLearn />
          <NextCard />
          <DayCard />
          <Contents chapters={chapters} />
          {chapters.map(
            (chapter) =>
              chapter.levels.length > 0 && (
                <Chapter
                  key={chapter.id}
                  id={chapter.id}
                  levels={chapter.levels}
                  onAsideChange={readAsideAgain}
                />
              ),
          )}
          <p className="course-more">{t('course.more')}</p>
          <OwnLevelsSection runs={runs} asideRuns={asideRuns} onAsideChange={readAsideAgain} />
          <Pages />
        </div>
        <FloorPlan
          rows={chapters.map((chapter) =>
            chapter.levels.map(({ id, state }) => ({
              id,
              number: levelNumber(id),
              state,
              title: textsOf(id).title,
              href: hrefOf({ screen: 'briefing', levelId: id }),
            })),
          )}
        />
      </main>
    </div>
  );
}

/** Chapter links for narrow screens, where the floor plan is at the bottom of the page. */
function Contents(props: {
  readonly chapters: readonly { readonly id: ChapterId; readonly levels: readonly CourseLevel[] }[];
}) {
  const { t } = useTranslation('app');
  return (
    <nav className="course-contents" aria-label={t('course.contents')}>
      <ul>
        {props.chapters.map(
          ({ id, levels }) =>
            levels.length > 0 && (
              <li key={id}>
                <button type="button" className="course-way" onClick={() => goTo(titleOf(id))}>
                  <span>{t(`course.chapter.${id}`)}</span>
                  <span className="course-count">
                    {t('course.mastered', { done: masteredOf(levels), all: levels.length })}
                  </span>
                </button>
              </li>
            ),
        )}
      </ul>
    </nav>
  );
}

const titleOf = (chapter: ChapterId): string => `chapter-${chapter}`;

const masteredOf = (levels: readonly CourseLevel[]): number =>
  levels.filter(({ state }) => state === 'mastered').length;

/** Scrolls to a heading. Anchor links cannot be used because the URL fragment holds the route. */
function goTo(headingId: string): void {
  const heading = document.getElementById(headingId);
  heading?.scrollIntoView({ block: 'start' });
  heading?.focus({ preventScroll: true });
}

/** A chapter's heading, completion count and level cards. */
function Chapter({
  id,
  levels,
  onAsideChange,
}: {
  readonly id: ChapterId;
  readonly levels: readonly CourseLevel[];
  readonly onAsideChange: () => void;
}) {
  const { t } = useTranslation('app');
  const titleId = titleOf(id);
  const done = masteredOf(levels);
  return (
    <section className="course-chapter" aria-labelledby={titleId}>
      <div className="course-chapter-head">
        <h2 id={titleId} tabIndex={-1}>
          {t(`course.chapter.${id}`)}
        </h2>
        <p className="course-count">{t('course.mastered', { done, all: levels.length })}</p>
      </div>
      <ol className="course-levels">
        {levels.map((level) => (
          <li key={level.id}>
            <LevelCard levelId={level.id} progress={level.progress} run={level.run}>
              <AsideRuns runs={level.aside} onChange={onAsideChange} />
            </LevelCard>
          </li>
        ))}
      </ol>
    </section>
  );
}

/** Links to the practice, skills and handbook pages. They go above the long level list to be easy to find. */
function WaysToLearn() {
  const { t } = useTranslation('app');
  return (
    <div className="app-row">
      <a className="app-button" data-size="small" href={hrefOf({ screen: 'practice' })}>
        {t('course.practice')}
      </a>
      <a className="app-button" data-size="small" href={hrefOf({ screen: 'skills' })}>
        {t('course.skillsPage')}
      </a>
      <a className="app-button" data-size="small" href={hrefOf({ screen: 'handbook', page: null })}>
        {t('course.handbook')}
      </a>
    </div>
  );
}

/** Links to the title and settings screens, plus the import button. */
function Pages() {
  const { t } = useTranslation('app');
  return (
    <nav className="app-row course-pages" aria-label={t('shell.pages')}>
      <a className="app-button" href={hrefOf({ screen: 'title' })}>
        {t('course.toTitle')}
      </a>
      <a className="app-button" href={hrefOf({ screen: 'settings' })}>
        {t('title.settings')}
      </a>
      <ImportButton className="app-button" />
    </nav>
  );
}
