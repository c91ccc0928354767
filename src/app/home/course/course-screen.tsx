import { moduleIndex } from 'virtual:learning-path';
import { type ReactNode, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { ImportButton } from '../../game/saves/import-button.tsx';
import { hrefOf } from '../../platform/routes/route.ts';
import { LinkButton } from '../../shell/controls/button.tsx';
import { DailyChallengeCard } from '../daily-challenge/daily-challenge-card.tsx';
import { CustomLevelsSection } from './custom-levels-section.tsx';
import { matchesFilter, NO_FILTER } from './level-filter.ts';
import { LevelSearch, NoMatchingLevels } from './level-search.tsx';
import { ModuleLinks } from './module-links.tsx';
import { ModuleSection } from './module-section.tsx';
import { NextStepCard } from './next-step-card.tsx';
import { useArchivedRuns } from './use-archived-runs.ts';
import { type CourseLevel, useCourseLevels } from './use-course-levels.ts';
import './course.css';
import './course-sidebar.css';

/** The course map: the next step, followed by the modules of the learning path and a search for levels. */
export function CourseScreen({
  unknown,
  children,
}: {
  readonly unknown: string | null;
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
        <LevelCatalog />
      </main>
    </div>
  );
}

function LevelCatalog() {
  const [archivedRuns, reloadArchive] = useArchivedRuns();
  const { builtIn, custom } = useCourseLevels(archivedRuns);
  const [filter, setFilter] = useState(NO_FILTER);
  const searchField = useRef<HTMLInputElement>(null);
  const isMatch = (level: CourseLevel) => matchesFilter(level, filter);
  const all = [...builtIn, ...custom];
  const matchCount = all.filter(isMatch).length;
  const modules = moduleIndex
    .map((module) => ({
      module,
      levels: builtIn.filter((level) => level.module === module && isMatch(level)),
    }))
    .filter(({ levels }) => levels.length > 0);
  const clearFilter = () => {
    setFilter(NO_FILTER);
    searchField.current?.focus();
  };
  return (
    <div className="course-catalog">
      <div className="course-sidebar">
        <LevelSearch
          filter={filter}
          onChange={setFilter}
          skills={[...new Set(all.flatMap(({ skills }) => skills))]}
          matchCount={matchCount}
          levelCount={all.length}
          field={searchField}
        />
        <ModuleLinks modules={modules.map(({ module }) => module)} />
      </div>
      <div className="course-modules">
        {matchCount === 0 && <NoMatchingLevels onClear={clearFilter} />}
        {modules.map(({ module, levels }) => (
          <ModuleSection
            key={module.id}
            module={module}
            levels={levels}
            isFiltered={matchCount < all.length}
            onArchiveChange={reloadArchive}
          />
        ))}
        <CustomLevelsSection levels={custom.filter(isMatch)} onArchiveChange={reloadArchive} />
      </div>
    </div>
  );
}
