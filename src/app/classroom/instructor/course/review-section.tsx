import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { courseRoutes } from '#api';
import type { Gradebook } from '#classroom';
import { selectTranslation } from '#i18n';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import { Card } from '../../../shell/controls/card.tsx';
import { formatPercentage, withNames } from '../../trainee/activity-text.ts';
import { useInstructorQuery } from '../instructor-api.ts';
import { averageSkills } from './skill-averages.ts';

const MAX_MISTAKES = 12;

interface Bar {
  readonly label: string;
  readonly detail: string;
  readonly percent: number;
}

/** Reloads the review whenever the gradebook's rows change, so that the two agree. */
function useCourseReview({ course, rows }: Gradebook) {
  const query = useInstructorQuery(courseRoutes.getReview({ id: course.id }));
  const { refresh } = query;
  const work = JSON.stringify(rows);
  const reviewed = useRef(work);
  useEffect(() => {
    if (reviewed.current !== work) void refresh();
    reviewed.current = work;
  }, [work, refresh]);
  return query;
}

/** Shows which skills, exam objectives and mistakes the group needs to revisit. */
export function ReviewSection({ gradebook }: { readonly gradebook: Gradebook }) {
  const { t, i18n } = useTranslation(['courses', 'app']);
  const { data, problem } = useCourseReview(gradebook);
  const names = new Map(withNames(gradebook.activities).map(({ id, name }) => [id, name]));
  const skills = averageSkills(gradebook).map(({ skill, percent, grades }) => ({
    label: t(`app:course.skill.${skill}`),
    detail: t('review.grades', { count: grades }),
    percent,
  }));
  const topics = data?.topics.map(({ id, titles, percent, answers }) => ({
    label: selectTranslation(titles, i18n.language) ?? id,
    detail: t('review.answers', { count: answers }),
    percent,
  }));
  const mistakes = data?.mistakes
    .slice(0, MAX_MISTAKES)
    .map(({ activity, kind, titles, trainees, participants }) => ({
      label: t(`review.mistake.${kind}`, { subject: selectTranslation(titles, i18n.language) ?? '' }),
      detail: t('review.trainees', { trainees, count: participants, lab: names.get(activity) ?? '' }),
      percent: Math.round((100 * trainees) / participants),
    }));
  return (
    <>
      <h2>{t('review.title')}</h2>
      <ApiErrorNotice problem={problem} />
      <div className="class-columns">
        <BarList kind="skills" bars={skills} />
        <BarList kind="topics" bars={topics} />
        <BarList kind="mistakes" bars={mistakes} />
      </div>
    </>
  );
}

/** `bars` is undefined while they are loading. */
function BarList({
  kind,
  bars,
}: {
  readonly kind: 'skills' | 'topics' | 'mistakes';
  readonly bars: readonly Bar[] | undefined;
}) {
  const { t } = useTranslation('courses');
  const note =
    bars === undefined ? t('loading') : t(`review.${kind}.${bars.length === 0 ? 'none' : 'about'}`);
  return (
    <Card className="course-panel course-bars" data-kind={kind}>
      <h3>{t(`review.${kind}.title`)}</h3>
      <p className="class-quiet">{note}</p>
      <ul>
        {bars?.map(({ label, detail, percent }) => (
          <li key={`${label} ${detail}`}>
            <span>{label}</span>
            <strong>{formatPercentage(percent)}</strong>
            <span className="course-bar" style={{ backgroundSize: `${percent}%` }} />
            <small className="class-quiet">{detail}</small>
          </li>
        ))}
      </ul>
    </Card>
  );
}
