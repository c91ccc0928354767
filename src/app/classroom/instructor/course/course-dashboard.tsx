import { useTranslation } from 'react-i18next';
import { classRoutes } from '#api';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import { hrefOf } from '../../../platform/routes/route.ts';
import { LinkButton } from '../../../shell/controls/button.tsx';
import { LoadingScreen } from '../../../shell/loading-screen.tsx';
import { AdmissionRequests } from '../admission/admission-requests.tsx';
import { ClassUnavailablePage } from '../controls/class-unavailable-page.tsx';
import { useChanges, useInstructorQuery } from '../data/instructor-api.ts';
import { DamageNotice } from '../retention/damage-notice.tsx';
import { ExpiryWarning } from '../retention/retention-controls.tsx';
import { CourseMenu } from './course-menu.tsx';
import { GradesPage } from './grades-page.tsx';
import { PeoplePage } from './people-page.tsx';
import { TeachPage } from './teach-page.tsx';
import './course-pages.css';

const POLL_MS = 4000;

const pages = { teach: TeachPage, people: PeoplePage, grades: GradesPage };
type PageId = keyof typeof pages;

/** Shows one of a course's three pages. An LMS runs its own activities, so its course opens with the grades. */
export function CourseDashboard({ courseId, page }: { readonly courseId: string; readonly page?: PageId }) {
  const { t } = useTranslation(['courses', 'class']);
  const { data, problem, refresh } = useInstructorQuery(classRoutes.getGradebook({ id: courseId }), POLL_MS);
  const [send, failure] = useChanges(refresh);
  if (data === undefined && problem === null) return <LoadingScreen />;
  if (data === undefined || problem?.code === 'noClass') return <ClassUnavailablePage problem={problem} />;
  const { course } = data;
  const isLms = course.settings.course?.isLms === true;
  const shown = page ?? (isLms ? 'grades' : 'teach');
  const Page = pages[shown];
  return (
    <div className="app-screen">
      <main className="app-page trainer trainer-wide course-page" id="main" tabIndex={-1}>
        <div className="course-navigation">
          <nav className="course-tabs" aria-label={t('pages.label')}>
            {(Object.keys(pages) as PageId[]).map((view) => (
              <a
                key={view}
                href={hrefOf({ screen: 'trainer', classId: courseId, view })}
                aria-current={view === shown ? 'page' : undefined}
              >
                {t(`pages.${view}`)}
              </a>
            ))}
          </nav>
          <LinkButton
            size="small"
            kind="quiet"
            href={hrefOf({ screen: 'trainer', classId: null, view: 'desks' })}
          >
            {t('class:desk.back')}
          </LinkButton>
          <CourseMenu course={course} send={send} />
        </div>
        <div className="course-errors">
          <ApiErrorNotice problem={problem ?? failure} />
        </div>
        <DamageNotice />
        <ExpiryWarning record={course} send={send} />
        {!isLms && <AdmissionRequests classId={courseId} />}
        <Page gradebook={data} send={send} />
      </main>
    </div>
  );
}
