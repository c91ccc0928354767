import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import type { Gradebook } from '#classroom';
import { findModuleOfLevel } from '../../../platform/progress/course-order.ts';
import { type NamedActivity, withNames } from '../../trainee/activity-text.ts';
import { ReviewList } from '../findings/review-list.tsx';

const COURSE_CARDS = 6;
const ACTIVITY_CARDS = 3;

export const getActivityNames = ({ activities }: Gradebook): ReadonlyMap<string, string> =>
  new Map(withNames(activities).map(({ id, name }) => [id, name]));

const listTaughtModules = ({ activities }: Gradebook): readonly string[] =>
  activities.flatMap((one) =>
    [
      one.settings.introduction ?? [],
      one.kind === 'lab' ? (findModuleOfLevel(one.levelId)?.id ?? []) : [],
    ].flat(),
  );

/** Shows what to teach again after one activity, or else for the whole course. It follows the gradebook. */
export function ReviewSection(props: { readonly gradebook: Gradebook; readonly activity?: NamedActivity }) {
  const { t } = useTranslation('courses');
  const { gradebook, activity } = props;
  const titleId = useId();
  const scope = activity
    ? { id: activity.id, limit: ACTIVITY_CARDS, moduleId: activity.settings.introduction }
    : { id: gradebook.course.id, limit: COURSE_CARDS, activityNames: getActivityNames(gradebook) };
  return (
    <section className="course-page" aria-labelledby={titleId}>
      <h2 id={titleId}>{t('review.title')}</h2>
      {activity && <p className="class-quiet">{activity.name}</p>}
      <ReviewList
        {...scope}
        showsNames
        taughtModules={listTaughtModules(gradebook)}
        version={JSON.stringify(gradebook.rows)}
      />
    </section>
  );
}
