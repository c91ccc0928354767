import { useTranslation } from 'react-i18next';
import { courseRoutes } from '#api';
import type { CourseActivity } from '#classroom';
import { SheetSection } from '../../../play/print/sheet-section.tsx';
import { withNames } from '../../trainee/activity-text.ts';
import { addMinutes, listInterludes } from '../../trainee/timetable.ts';
import { useInstructorQuery } from '../data/instructor-api.ts';

interface TimetableRow {
  readonly name: string;
  readonly start: string | undefined;
  readonly minutes: number | undefined;
}

/** A course's timetable, with one table for each day. */
export function TimetableSheet(props: {
  readonly title: string;
  readonly activities: readonly CourseActivity[];
}) {
  const { t } = useTranslation(['timetable', 'courses']);
  const { data: catalog } = useInstructorQuery(courseRoutes.getCatalog());
  const rowsByDay = new Map<number, TimetableRow[]>();
  let day = 1;
  for (const { name, kind, levelId, settings } of withNames(props.activities)) {
    const { start, optional } = settings;
    const minutes =
      kind === 'exam' ? catalog?.exams.find(({ id }) => id === levelId)?.minutes : settings.minutes;
    day = settings.day ?? day;
    const row = { name: optional ? t('optionalName', { name }) : name, start, minutes };
    rowsByDay.set(day, [...(rowsByDay.get(day) ?? []), ...listInterludes(settings), row]);
  }
  return (
    <article className="handout-sheet">
      <header>
        <p className="handout-context">{props.title}</p>
        <h2>{t('title')}</h2>
      </header>
      {[...rowsByDay].map(([number, rows]) => (
        <SheetSection key={number} title={t('courses:facts.day', { day: number })}>
          <table className="handout-timetable">
            <thead>
              <tr>
                <th scope="col">{t('time')}</th>
                <th scope="col">{t('item')}</th>
                <th scope="col">{t('duration')}</th>
              </tr>
            </thead>
            <tbody>
              {rows.map(({ name, start, minutes }, index) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: a day can have identical breaks
                <tr key={index}>
                  <td>{start && minutes ? `${start}–${addMinutes(start, minutes)}` : start}</td>
                  <td>{name}</td>
                  <td>{minutes !== undefined && t('courses:facts.minutes', { minutes })}</td>
                </tr>
              ))}
            </tbody>
          </table>
        </SheetSection>
      ))}
    </article>
  );
}
