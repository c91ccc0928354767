import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { ImportButton } from '../../game/saves/import-button.tsx';
import { tracks } from '../../platform/progress/tracks.ts';
import { readLmsPackage } from '../../platform/routes/page-host.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { LinkButton } from '../../shell/controls/button.tsx';
import { DailyChallengeCard } from '../daily-challenge/daily-challenge-card.tsx';
import { CoreSection } from './core-section.tsx';
import { CustomLevelsSection } from './custom-levels-section.tsx';
import { FloorPlan } from './floor-plan.tsx';
import { matchesFilter, NO_FILTER } from './level-filter.ts';
import { LevelSearch, NoMatchingLevels } from './level-search.tsx';
import { moduleHeadingId } from './module-section.tsx';
import { NextStepCard } from './next-step-card.tsx';
import { TakeoverSection } from './takeover-section.tsx';
import { useArchivedRuns } from './use-archived-runs.ts';
import { type CourseLevel, useCourseLevels } from './use-course-levels.ts';
import './course.css';

/** The course map: the next step, the core course, the takeovers, a search for levels, and each track as a floor plan. */
export function CourseScreen({
  unknown,
  moduleId,
  children,
}: {
  readonly unknown: string | null;
  /** The module or track to open and scroll to. */
  readonly moduleId?: string | undefined;
  /** Extra content, shown below the heading. */
  readonly children?: ReactNode;
}) {
  const { t } = useTranslation('app');
  return (
    <div className="app-screen">
      <main className="app-page course" id="main" tabIndex={-1}>
        <header className="app-page-header">
          <div>
            <h1>{t('course.title')}</h1>
            <p className="course-lead">{t('course.lead')}</p>
          </div>
          <div className="app-row">
            <LinkButton href={hrefOf({ screen: 'skills' })}>{t('course.skillsPage')}</LinkButton>
            <ImportButton />
          </div>
        </header>
        {unknown !== null && (
          <p className="app-notice course-notice" role="alert">
            {t('course.unknownAddress', { address: unknown })}
          </p>
        )}
        {children}
        <div className="course-suggestions">
          <NextStepCard />
          <DailyChallengeCard />
        </div>
        {readLmsPackage() === null && <CoreSection />}
        {readLmsPackage() === null && <TakeoverSection />}
        <LevelCatalog key={moduleId} moduleId={moduleId} />
      </main>
    </div>
  );
}

function LevelCatalog({ moduleId }: { readonly moduleId: string | undefined }) {
  const [archivedRuns, reloadArchive] = useArchivedRuns();
  const { builtIn, custom } = useCourseLevels(archivedRuns);
  const [filter, setFilter] = useState(NO_FILTER);
  const searchField = useRef<HTMLInputElement>(null);
  const isMatch = (level: CourseLevel) => matchesFilter(level, filter);
  const all = [...builtIn, ...custom];
  const matchCount = all.filter(isMatch).length;
  const builtInMatches = builtIn.filter(isMatch);
  const clearFilter = () => {
    setFilter(NO_FILTER);
    searchField.current?.focus();
  };
  useEffect(() => {
    if (moduleId === undefined) return;
    // Navigation first scrolls to the top and focuses the page heading.
    const timer = setTimeout(() => {
      const heading = document.getElementById(moduleHeadingId(moduleId));
      heading?.scrollIntoView();
      heading?.focus({ preventScroll: true });
    });
    return () => clearTimeout(timer);
  }, [moduleId]);
  return (
    <>
      <LevelSearch
        filter={filter}
        onChange={setFilter}
        skills={[...new Set(all.flatMap(({ skills }) => skills))]}
        matchCount={matchCount}
        levelCount={all.length}
        field={searchField}
      />
      {matchCount === 0 && <NoMatchingLevels onClear={clearFilter} />}
      {tracks.map((track) => (
        <FloorPlan
          key={track.id}
          track={track}
          levels={builtInMatches}
          isFiltered={matchCount < all.length}
          linkedId={moduleId}
          onArchiveChange={reloadArchive}
        />
      ))}
      <CustomLevelsSection levels={custom.filter(isMatch)} onArchiveChange={reloadArchive} />
    </>
  );
}
