import { levelIndex } from 'virtual:levels';
import { useTranslation } from 'react-i18next';
import type { ChapterId } from '#levels';
import { DailyChallengeCard } from '../../daily-challenge/daily-challenge-card.tsx';
import { getLevelProgress, type LevelProgress } from '../../progress/progress.ts';
import { hrefOf } from '../../routes/route.ts';
import { ImportButton } from '../../saves/import-button.tsx';
import { useServices } from '../../services/services.ts';
import { levelNumber, useLevelTitleLookup } from '../../shell/level-title.ts';
import { NextLevelCard } from '../../shell/next-level-card.tsx';
import { useLatestRuns } from '../../shell/use-latest-runs.ts';
import { useStore } from '../../store/external-store.ts';
import type { ArchivedRun, RunRecord } from '../../store/runs.ts';
import { ArchivedRunList } from './archived-run-list.tsx';
import { groupByChapter } from './chapters.ts';
import { CustomLevelsSection } from './custom-levels-section.tsx';
import { FloorPlan, type LevelCompletionState } from './floor-plan.tsx';
import { LevelCard } from './level-card.tsx';
import { useArchivedRuns } from './use-archived-runs.ts';
import './course.css';

/** A level with its saved runs and progress. `aside` holds the archived runs. */
interface CourseLevel {
  readonly id: string;
  readonly chapter: ChapterId;
  readonly run: RunRecord | null;
  readonly aside: readonly ArchivedRun[];
  readonly progress: LevelProgress;
  readonly state: LevelCompletionState;
}

/** The course map: a level list and a floor plan with one row per chapter and one rack per level. */
export function CourseScreen({ unknown }: { readonly unknown: string | null }) {
  const { t } = useTranslation('app');
  const textsOf = useLevelTitleLookup();
  const { progress: progressStore } = useServices();
  const progress = useStore(progressStore);
  const runs = useLatestRuns();
  const [archivedRuns, reloadArchive] = useArchivedRuns();
  const levels: readonly CourseLevel[] = levelIndex.map(({ id, chapter }) => {
    const levelProgress = getLevelProgress(progress, id);
    const run = runs?.find((one) => one.levelId === id) ?? null;
    const isMastered = levelProgress.wins > 0;
    const isRunning = run?.outcome === 'running';
    return {
      id,
      chapter,
      run,
      aside: archivedRuns.filter((aside) => aside.run.levelId === id),
      progress: levelProgress,
      state: isMastered ? 'mastered' : isRunning ? 'running' : 'open',
    };
  });
  const chapters = groupByChapter(levels);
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
          <StudyLinks />
          <NextLevelCard />
          <DailyChallengeCard />
          <Contents chapters={chapters} />
          {chapters.map(
            (chapter) =>
              chapter.levels.length > 0 && (
                <Chapter
                  key={chapter.id}
                  id={chapter.id}
                  levels={chapter.levels}
                  onArchiveChange={reloadArchive}
                />
              ),
          )}
          <p className="course-more">{t('course.more')}</p>
          <CustomLevelsSection runs={runs} archivedRuns={archivedRuns} onArchiveChange={reloadArchive} />
          <FooterLinks />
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
                <button
                  type="button"
                  className="course-way"
                  onClick={() => scrollToHeading(chapterHeadingId(id))}
                >
                  <span>{t(`course.chapter.${id}`)}</span>
                  <span className="course-count">
                    {t('course.mastered', { done: countMastered(levels), all: levels.length })}
                  </span>
                </button>
              </li>
            ),
        )}
      </ul>
    </nav>
  );
}

const chapterHeadingId = (chapter: ChapterId): string => `chapter-${chapter}`;

const countMastered = (levels: readonly CourseLevel[]): number =>
  levels.filter(({ state }) => state === 'mastered').length;

/** Scrolls to a heading. Anchor links cannot be used because the URL fragment holds the route. */
function scrollToHeading(headingId: string): void {
  const heading = document.getElementById(headingId);
  heading?.scrollIntoView({ block: 'start' });
  heading?.focus({ preventScroll: true });
}

/** A chapter's heading, completion count and level cards. */
function Chapter({
  id,
  levels,
  onArchiveChange: onAsideChange,
}: {
  readonly id: ChapterId;
  readonly levels: readonly CourseLevel[];
  readonly onArchiveChange: () => void;
}) {
  const { t } = useTranslation('app');
  const titleId = chapterHeadingId(id);
  const done = countMastered(levels);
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
              <ArchivedRunList runs={level.aside} onChange={onAsideChange} />
            </LevelCard>
          </li>
        ))}
      </ol>
    </section>
  );
}

/** Links to the practice, skills and handbook pages. They go above the long level list to be easy to find. */
function StudyLinks() {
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
function FooterLinks() {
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
