import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { courseRoutes } from '#api';
import type { Gradebook } from '#classroom';
import { assessGainCertainty, type CourseTestResults, MIN_CLASS_SIZE, measureGain } from '#exam';
import { selectTranslation } from '#i18n';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import { Card } from '../../../shell/controls/card.tsx';
import {
  formatGain,
  formatScore,
  GainCells,
  GainHeaders,
  TopicGainTable,
} from '../../../study/assessment/gain-table.tsx';
import { useInstructorQuery } from '../data/instructor-api.ts';

/** Reloads the results whenever the trainees or their tests change in the gradebook. */
function useTestResults({ course, activities, rows }: Gradebook) {
  const query = useInstructorQuery(courseRoutes.getTestResults({ id: course.id }));
  const { refresh } = query;
  const work = JSON.stringify(
    rows.map(({ name, cells }) => [name, cells.filter((_, index) => activities[index]?.assessment)]),
  );
  const loaded = useRef(work);
  useEffect(() => {
    if (loaded.current !== work) void refresh();
    loaded.current = work;
  }, [work, refresh]);
  return query;
}

/** Compares a course's pretest and posttest, for the class and for each trainee. */
export function GainSection({ gradebook }: { readonly gradebook: Gradebook }) {
  const { t } = useTranslation('assessment');
  const { data, problem } = useTestResults(gradebook);
  const hasResults = data?.trainees.some(({ pretest, posttest }) => pretest !== null || posttest !== null);
  return (
    <>
      <h2>{t('gain.title')}</h2>
      <ApiErrorNotice problem={problem} />
      {hasResults === false && <p className="class-quiet">{t('class.none')}</p>}
      {data !== undefined && hasResults && (
        <>
          <Certainty trainees={data.trainees} />
          <TopicGainTable topics={data.topics} people={data.trainees} />
          <TraineeGains {...data} />
        </>
      )}
    </>
  );
}

/** States whose results count, and how much the gain can be trusted. */
function Certainty({ trainees }: Pick<CourseTestResults, 'trainees'>) {
  const { t } = useTranslation('assessment');
  const { paired, startedWith, interval, isClear, isUnbalanced } = assessGainCertainty(trainees);
  if (paired === 0) {
    const pretests = trainees.filter(({ pretest }) => pretest !== null).length;
    const posttests = trainees.filter(({ posttest }) => posttest !== null).length;
    return <p className="app-text">{t('class.unpaired', { pretests, posttests })}</p>;
  }
  return (
    <>
      <p className="app-text">{t('class.paired', { paired, all: trainees.length, ...startedWith })}</p>
      {interval === null ? (
        <p className="app-notice">{t('class.tooSmall', { minimum: MIN_CLASS_SIZE })}</p>
      ) : (
        <p className="app-text">
          {t(isClear ? 'class.clear' : 'class.unclear', {
            low: formatGain(interval.low),
            high: formatGain(interval.high),
          })}{' '}
          {isUnbalanced && t('class.unbalanced')}
        </p>
      )}
    </>
  );
}

function TraineeGains({ topics, trainees }: CourseTestResults) {
  const { t, i18n } = useTranslation('assessment');
  return (
    <details className="gain-trainees">
      <summary>{t('class.byTrainee')}</summary>
      <Card as="section" className="desk-scroll" aria-label={t('class.byTrainee')} tabIndex={0}>
        <table className="gain-table">
          <thead>
            <tr>
              <th scope="col">{t('class.trainee')}</th>
              <GainHeaders />
              {topics.map(({ id, titles }) => (
                <th key={id} scope="col">
                  {selectTranslation(titles, i18n.language) ?? id}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {trainees.map((trainee) => (
              <tr key={trainee.id}>
                <th scope="row">{trainee.name}</th>
                <GainCells {...measureGain([trainee])} />
                {topics.map(({ id }) => {
                  const { pretest, posttest } = measureGain([trainee], id);
                  const scores = { pretest: formatScore(pretest), posttest: formatScore(posttest) };
                  return <td key={id}>{(pretest ?? posttest) === null ? '–' : t('class.change', scores)}</td>;
                })}
              </tr>
            ))}
          </tbody>
        </table>
      </Card>
    </details>
  );
}
