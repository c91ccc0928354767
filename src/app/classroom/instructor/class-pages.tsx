import { useState } from 'react';
import { getLabActivity } from '#classroom';
import { lazyView } from '#ui';
import type { InstructorSubroute } from '../../platform/routes/route.ts';

import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { ClassUnavailablePage } from './controls/class-unavailable-page.tsx';
import { CourseDashboard } from './course/course-dashboard.tsx';
import { NewCoursePage } from './course/new-course-page.tsx';
import { NEW_COURSE_ID } from './course/plan-draft.ts';
import { ClassDashboard } from './dashboard/class-dashboard.tsx';
import { useClassSnapshot } from './data/use-class.ts';
import { ChallengeClassDebrief } from './debrief/challenge-class-debrief.tsx';
import { ClassDebrief } from './debrief/class-debrief.tsx';
import { YearClassDebrief } from './debrief/year-class-debrief.tsx';
import { ExamSessionDashboard } from './exam/exam-session-dashboard.tsx';
import { NewStandalonePage } from './home/new-standalone-page.tsx';
import { DesignProjector, LabProjector, YearProjector } from './watch/projector.tsx';
import { SeatDebrief, WatchDeskScreen } from './watch/watch-desk-screen.tsx';

const HandoutPage = lazyView(async () => (await import('./handout/handout-page.tsx')).HandoutPage);
const SlipsPage = lazyView(async () => (await import('./admission/slips-page.tsx')).SlipsPage);
const PresenterPage = lazyView(async () => (await import('./presenter/presenter-page.tsx')).PresenterPage);

/** Shows the page that `view` selects for a class, course or exam session. */
export function ClassViewRouter({
  classId,
  view,
}: {
  readonly classId: string;
  readonly view: InstructorSubroute;
}) {
  if (classId === NEW_COURSE_ID)
    return view === 'course' ? (
      <NewCoursePage />
    ) : (
      <NewStandalonePage kind={view === 'exam' ? 'exam' : 'class'} />
    );
  if (view === 'exam') return <ExamSessionDashboard classId={classId} />;
  if (view === 'course') return <CourseDashboard courseId={classId} />;
  if (view === 'teach' || view === 'people' || view === 'grades')
    return <CourseDashboard courseId={classId} page={view} />;
  if (view === 'presenter') return <PresenterPage courseId={classId} />;
  if (view === 'slips') return <SlipsPage courseId={classId} />;
  if (view === 'handout' || view === 'notes') return <HandoutPage classId={classId} view={view} />;
  if (typeof view === 'string') return <WholeClass classId={classId} view={view} />;
  const seatProps = { classId, seatId: view.seat };
  return view.isPast ? (
    <SeatDebrief key={view.seat} {...seatProps} attempt={view.attempt} />
  ) : (
    <WatchDeskScreen key={view.seat} {...seatProps} />
  );
}

const debriefs = { timeline: ClassDebrief, design: ChallengeClassDebrief, report: YearClassDebrief };
const projectors = { downtime: LabProjector, design: DesignProjector, year: YearProjector };

function WholeClass(props: { readonly classId: string; readonly view: 'desks' | 'debrief' | 'projector' }) {
  const { classId, view } = props;
  // The debrief of a challenge or a year replays nothing, so it can follow the results as they are verified.
  const [isLive, setLive] = useState(false);
  const { now, problem } = useClassSnapshot(classId, view !== 'debrief' || isLive);
  const { debrief, score } = getLabActivity(now?.class.settings ?? {});
  if (now !== null && isLive !== (debrief !== 'timeline')) setLive(!isLive);
  if (now === null && problem === null) return <LoadingScreen />;
  if (now === null || problem?.code === 'noClass') return <ClassUnavailablePage problem={problem} />;
  if (view === 'desks') return <ClassDashboard snapshot={now} problem={problem} />;
  const View = view === 'debrief' ? debriefs[debrief] : projectors[score];
  return <View snapshot={now} />;
}
