import { moduleIndex } from 'virtual:learning-path';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { learningRoutes } from '../../platform/progress/learning-routes.ts';
import { LIBRARY_ID } from '../../platform/routes/course-routes.ts';
import { DailyChallengeCard } from '../daily-challenge/daily-challenge-card.tsx';
import { CustomLevelsSection } from './custom-levels-section.tsx';
import { isLastModule } from './last-module.ts';
import { matchesFilter, NO_FILTER, type SearchableLevel } from './level-filter.ts';
import { LevelSearch, NoMatchingLevels } from './level-search.tsx';
import { ModuleSection, moduleHeadingId } from './module-section.tsx';
import { describeRoute, isOffered, RouteList } from './route-list.tsx';
import { useArchivedRuns } from './use-archived-runs.ts';
import { useCourseLevels } from './use-course-levels.ts';

/** Lists every route, module, lab and custom level, with a search. `linkedId` can name a module to open. */
export function Library({ linkedId }: { readonly linkedId: string }) {
  const { t } = useTranslation('app');
  const [archivedRuns, reloadArchive] = useArchivedRuns();
  const { builtIn, custom } = useCourseLevels(archivedRuns);
  const [filter, setFilter] = useState(NO_FILTER);
  const searchField = useRef<HTMLInputElement>(null);
  const isMatch = (level: SearchableLevel) => matchesFilter(level, filter);
  const all = [...builtIn, ...custom];
  const matchCount = all.filter(isMatch).length;
  const isFiltered = matchCount < all.length;
  const labs = builtIn.filter(isMatch);
  const routes = learningRoutes.filter((route) => {
    const searchText = Object.values(describeRoute(route)).join(' ');
    return isOffered(route) && isMatch({ skills: [], labNumber: null, searchText });
  });
  const clearFilter = () => {
    setFilter(NO_FILTER);
    searchField.current?.focus();
  };
  useEffect(() => {
    // Navigation first scrolls to the top and focuses the page heading.
    const timer = setTimeout(() => {
      const heading = document.getElementById(moduleHeadingId(linkedId));
      heading?.scrollIntoView();
      heading?.focus({ preventScroll: true });
    });
    return () => clearTimeout(timer);
  }, [linkedId]);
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
      {matchCount + routes.length === 0 && <NoMatchingLevels onClear={clearFilter} />}
      {routes.length > 0 && <RouteList routes={routes} />}
      {!isFiltered && <DailyChallengeCard />}
      {labs.length > 0 && (
        <section className="course-module" aria-labelledby="modules">
          <h2 id="modules">{t('library.modules')}</h2>
          {moduleIndex.map((module) => {
            const levels = labs.filter((lab) => lab.module === module);
            const isRelevant = linkedId === LIBRARY_ID ? isLastModule(module.id) : module.id === linkedId;
            return (
              levels.length > 0 && (
                <ModuleSection
                  // New search results open a module again, even if the trainee has folded it.
                  key={[module.id, isFiltered && levels.map(({ id }) => id)].join()}
                  module={module}
                  levels={levels}
                  isFiltered={isFiltered}
                  isOpenByDefault={isFiltered || isRelevant}
                  onArchiveChange={reloadArchive}
                />
              )
            );
          })}
        </section>
      )}
      <CustomLevelsSection levels={custom.filter(isMatch)} onArchiveChange={reloadArchive} />
    </>
  );
}
