import { levelIndex } from 'virtual:levels';
import { useTranslation } from 'react-i18next';
import { classRoutes, type HandoutLevel } from '#api';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import { hrefOf, type InstructorSubroute } from '../../../platform/routes/route.ts';
import { ActionButton, LinkButton } from '../../../shell/controls/button.tsx';
import { LoadingScreen } from '../../../shell/loading-screen.tsx';
import { ClassUnavailablePage } from '../controls/class-unavailable-page.tsx';

import { useInstructorQuery } from '../data/instructor-api.ts';
import { LabSheet } from './lab-sheet.tsx';
import { TimetableSheet } from './timetable-sheet.tsx';
import { useDerivedExplanations } from './use-derived-explanations.ts';
import '../../../play/print/handout.css';

const NO_LEVELS: readonly HandoutLevel[] = [];

/** Classes from earlier releases store a level without its course map details. */
function withCourseMetadata(level: HandoutLevel): HandoutLevel {
  const course = level.course ?? levelIndex.find(({ id }) => id === level.id)?.course;
  return course ? { ...level, course } : level;
}

/** The printable handouts or instructor notes for a class, a lab or every lab in a course. */
export function HandoutPage(props: { readonly classId: string; readonly view: 'handout' | 'notes' }) {
  const { classId, view } = props;
  const { t } = useTranslation('handout');
  const isForInstructor = view === 'notes';
  const call = classRoutes.listLevels({ id: classId, query: { faultyRuns: isForInstructor } });
  const { data, problem } = useInstructorQuery(call);
  const derived = useDerivedExplanations((isForInstructor && data?.levels) || NO_LEVELS);
  if (data === undefined)
    return problem === null ? <LoadingScreen /> : <ClassUnavailablePage problem={problem} />;
  const { title, isCourse, levels, activities } = data;
  const labs = activities.filter(({ kind }) => kind === 'lab');
  const hasTimetable = isCourse && activities.some(({ settings }) => settings.start !== undefined);
  const hrefTo = (page: InstructorSubroute) => hrefOf({ screen: 'trainer', classId, view: page });
  const otherView = isForInstructor ? 'handout' : 'notes';
  return (
    <div className="app-screen handout">
      <main className="app-page" id="main" tabIndex={-1}>
        <header className="handout-tools">
          <h1>{t(`title.${view}`, { title })}</h1>
          <div className="app-row">
            <ActionButton kind="primary" onPress={() => window.print()}>
              {t('print')}
            </ActionButton>
            <LinkButton href={hrefTo(otherView)}>{t(`show.${otherView}`)}</LinkButton>
            <LinkButton href={hrefTo(isCourse ? 'course' : 'desks')}>
              {t(isCourse ? 'backToCourse' : 'backToClass')}
            </LinkButton>
          </div>
          <p className="app-text">{t(levels.length === 0 ? 'noLabs' : `lead.${view}`)}</p>
          <p className="class-quiet" role="status">
            {isForInstructor &&
              derived.length < levels.length &&
              t('mistakes.preparing', { number: derived.length + 1, total: levels.length })}
          </p>
          <ApiErrorNotice problem={problem} />
        </header>
        {hasTimetable && <TimetableSheet title={title} activities={activities} />}
        {levels.map((level, index) => {
          const number = index + 1;
          const context = isCourse ? t('sheet.position', { title, number, total: levels.length }) : title;
          return (
            <LabSheet
              key={number}
              level={withCourseMetadata(level)}
              context={context}
              plannedMinutes={labs[index]?.settings.minutes}
              isForInstructor={isForInstructor}
              derived={derived[index]}
            />
          );
        })}
      </main>
    </div>
  );
}
