import { useTranslation } from 'react-i18next';
import { type CourseTestResults, type Gain, measureGain, type TestResults } from '#exam';
import { i18n, selectTranslation } from '#i18n';
import { roundPercent } from '#kernel';
import { Card } from '../../shell/controls/card.tsx';
import './gain-table.css';

const format = (value: number, options: Intl.NumberFormatOptions): string =>
  new Intl.NumberFormat(i18n.language, { maximumFractionDigits: 1, ...options }).format(value);

export const formatScore = (percent: number | null): string =>
  percent === null ? '–' : format(roundPercent(percent) / 100, { style: 'percent' });

export const formatGain = (points: number | null): string =>
  points === null ? '–' : format(roundPercent(points), { signDisplay: 'exceptZero' });

export function GainHeaders() {
  const { t } = useTranslation('assessment');
  return (
    <>
      <th scope="col">{t('pretest.title')}</th>
      <th scope="col">{t('posttest.title')}</th>
      <th scope="col">{t('gain.points')}</th>
    </>
  );
}

export function GainCells({ pretest, posttest, gain }: Gain) {
  return (
    <>
      <td>{formatScore(pretest)}</td>
      <td>{formatScore(posttest)}</td>
      <td>
        <strong>{formatGain(gain)}</strong>
      </td>
    </>
  );
}

/** Shows the mean scores and the gain of one or more people, overall and by topic. */
export function TopicGainTable(props: {
  readonly topics: CourseTestResults['topics'];
  readonly people: readonly TestResults[];
}) {
  const { t } = useTranslation('assessment');
  const { topics, people } = props;
  return (
    <Card className="gain-topics">
      <table className="gain-table" aria-label={t('gain.title')}>
        <thead>
          <tr>
            <th scope="col">{t('gain.topic')}</th>
            <GainHeaders />
          </tr>
        </thead>
        <tbody>
          <tr className="gain-total">
            <th scope="row">{t('gain.allTopics')}</th>
            <GainCells {...measureGain(people)} />
          </tr>
          {topics.map(({ id, titles }) => (
            <tr key={id}>
              <th scope="row">{selectTranslation(titles, i18n.language) ?? id}</th>
              <GainCells {...measureGain(people, id)} />
            </tr>
          ))}
        </tbody>
      </table>
      <p>{t('gain.topicCaveat')}</p>
    </Card>
  );
}
