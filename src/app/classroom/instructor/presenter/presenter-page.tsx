import { useTranslation } from 'react-i18next';
import { classRoutes } from '#api';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { SelectField } from '../../../shell/controls/field.tsx';
import { useHiddenNavigation } from '../../../shell/hidden-navigation.ts';
import { LoadingScreen } from '../../../shell/loading-screen.tsx';
import { withNames } from '../../trainee/activity-text.ts';
import { useJoinAddress } from '../admission/use-join-address.ts';
import { ClassUnavailablePage } from '../controls/class-unavailable-page.tsx';
import type { CoursePageProps } from '../course/course-page-props.ts';
import { useActivityUpdate } from '../course/use-activity-update.ts';
import { useChanges, useInstructorQuery } from '../data/instructor-api.ts';
import { ActivityDeck } from './deck.tsx';
import { JoinSlide } from './progress-slides.tsx';
import { JOIN_SLIDE } from './slides.ts';
import { type Lesson, useLesson } from './use-lesson.ts';
import './presenter.css';

const POLL_MS = 2000;

/** The window that an instructor projects throughout a course. It shows no names or grades. */
export function PresenterPage({ courseId }: { readonly courseId: string }) {
  const query = useInstructorQuery(classRoutes.getGradebook({ id: courseId }), POLL_MS);
  const { data, problem } = query;
  const [send, failure] = useChanges(query.refresh);
  useHiddenNavigation();
  if (data === undefined && problem === null) return <LoadingScreen />;
  if (data === undefined || problem?.code === 'noClass') return <ClassUnavailablePage problem={problem} />;
  return (
    <div className="app-screen presenter">
      <ApiErrorNotice problem={problem ?? failure} />
      <Presentation gradebook={data} send={send} />
    </div>
  );
}

function Presentation({ gradebook, send }: CoursePageProps) {
  const { t } = useTranslation('presenter');
  const [updateActivity, impactDialog] = useActivityUpdate({ gradebook, send }, { isProjected: true });
  const lesson = useLesson(gradebook, updateActivity);
  if (lesson === null)
    return (
      <main id="main" tabIndex={-1}>
        <JoinSlide gradebook={gradebook} subject={t('noActivities')} />
      </main>
    );
  return (
    <>
      <Header lesson={lesson} />
      <ActivityDeck key={`${lesson.activity.id} ${lesson.stage}`} lesson={lesson} />
      {impactDialog}
    </>
  );
}

function toggleFullScreen(): void {
  void (document.fullscreenElement
    ? document.exitFullscreen()
    : document.documentElement.requestFullscreen());
}

function Header({ lesson: { gradebook, activity, move } }: { readonly lesson: Lesson }) {
  const { t } = useTranslation('presenter');
  const { address } = useJoinAddress();
  return (
    <header className="presenter-toolbar">
      <SelectField
        label={t('activity')}
        isInline
        value={activity.id}
        options={withNames(gradebook.activities).map(({ id, name }) => ({ id, label: name }))}
        onChange={(activityId) => move({ activityId, slideId: JOIN_SLIDE })}
      />
      <p className="presenter-address">{t('join', { address: address ?? '', pin: gradebook.course.pin })}</p>
      {document.fullscreenEnabled && (
        <ActionButton size="small" preventFocusOnPress onPress={toggleFullScreen}>
          {t('fullScreen')}
        </ActionButton>
      )}
    </header>
  );
}
