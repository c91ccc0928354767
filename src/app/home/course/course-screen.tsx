import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { ImportButton } from '../../game/saves/import-button.tsx';
import { findLearningRoute } from '../../platform/progress/learning-routes.ts';
import { courseRoute, LIBRARY_ID } from '../../platform/routes/course-routes.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { PLACEMENT_ROUTE } from '../../platform/routes/study-routes.ts';
import { useRoutePosition } from '../../shell/continue-link.tsx';
import { LinkButton } from '../../shell/controls/button.tsx';
import { SuggestionCard } from '../../shell/suggestion-card.tsx';
import { useCourseRoute } from '../../shell/use-course-route.ts';
import { Library } from './library.tsx';
import { isOffered } from './route-list.tsx';
import { RouteSection } from './route-section.tsx';
import './course.css';

/** The course map, which shows the trainee's route and what is next, and the library behind it. */
export function CourseScreen({
  unknown,
  moduleId,
  children,
}: {
  readonly unknown: string | null;
  /** The route to show instead of the trainee's own, the library, or a module to open in the library. */
  readonly moduleId?: string | undefined;
  /** Extra content, shown below the heading. */
  readonly children?: ReactNode;
}) {
  const { t } = useTranslation('app');
  const position = useRoutePosition();
  const classRoute = useCourseRoute();
  const linked = findLearningRoute(moduleId);
  const isLibrary = moduleId !== undefined && linked === undefined;
  const route = linked && isOffered(linked) ? linked : position.route;
  const isFollowed = !isLibrary && route === position.route;
  return (
    <div className="app-screen">
      <main className="app-page course" id="main" tabIndex={-1}>
        <header className="app-page-header">
          <h1>{t(isLibrary ? 'library.title' : 'course.title')}</h1>
          <div className="app-row">
            {!isFollowed && <LinkButton href={hrefOf(courseRoute())}>{t('course.yourRoute')}</LinkButton>}
            {!isLibrary && (
              <LinkButton href={hrefOf(courseRoute(LIBRARY_ID))}>{t('library.title')}</LinkButton>
            )}
            <ImportButton />
          </div>
        </header>
        {unknown !== null && (
          <p className="app-notice course-notice" role="alert">
            {t('course.unknownAddress', { address: unknown })}
          </p>
        )}
        {classRoute !== null && (
          <p className="app-notice">
            {t('title.notYourCourse')} <a href={hrefOf(classRoute)}>{t('title.yourCourse')}</a>
          </p>
        )}
        {children}
        {isFollowed && (
          <SuggestionCard>
            <LinkButton href={hrefOf(PLACEMENT_ROUTE)}>{t('next.placement')}</LinkButton>
          </SuggestionCard>
        )}
        {isLibrary ? (
          <Library key={moduleId} linkedId={moduleId} />
        ) : (
          <RouteSection
            key={route.linkId}
            route={route}
            position={position}
            isInClass={classRoute !== null}
          />
        )}
      </main>
    </div>
  );
}
