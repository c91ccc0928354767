import { useTranslation } from 'react-i18next';
import { examRoutes } from '#api';
import { isPerformanceTask, type LabStatistics, type QuestionStatistics } from '#exam';
import { selectTranslation } from '#i18n';
import { Card } from '../../../shell/controls/card.tsx';
import { useTaskTitleLabel } from '../../../study/exam/task/task-titles.ts';
import { Exhibit } from '../../../study/questions/exhibit/exhibit.tsx';
import { QuestionStem } from '../../../study/questions/question-stem.tsx';
import { formatPercentage } from '../../trainee/activity-text.ts';
import { useInstructorQuery } from '../data/instructor-api.ts';
import { ExamReportPage, type ExamReportProps } from './exam-report-page.tsx';

const formatShare = (count: number, of: number) => formatPercentage((100 * count) / of);

/** Each candidate draws different questions, so a share alone would rank one that was asked only once first. */
const sortByMisses = (questions: readonly QuestionStatistics[]) =>
  questions.toSorted((a, b) => b.asked - b.correct - (a.asked - a.correct));

/** Shows how difficult each question was and which options the candidates chose. */
export function QuestionAnalysisPage(props: ExamReportProps) {
  const { t } = useTranslation('exam-session');
  const query = useInstructorQuery(examRoutes.getAnalysis({ id: props.classId }));
  return (
    <ExamReportPage {...props} title={t('analysis.title')} query={query}>
      {({ papers, questions, labs }) => (
        <>
          <p role="status">{papers === 0 ? t('analysis.none') : t('analysis.basis', { count: papers })}</p>
          <ol className="exam-review">
            {sortByMisses(questions).map((one) => (
              <QuestionCard key={one.item.id} {...one} />
            ))}
            {labs.map((one) => (
              <LabCard key={one.id} {...one} />
            ))}
          </ol>
        </>
      )}
    </ExamReportPage>
  );
}

function LabCard({ id, titles, graded, meanGrade }: LabStatistics) {
  const { t, i18n } = useTranslation('exam-session');
  const label = useTaskTitleLabel();
  const key = isPerformanceTask(id) ? 'analysis.task' : 'analysis.lab';
  return (
    <Card as="li">
      <h2>{label(id, selectTranslation(titles, i18n.language) ?? id)}</h2>
      <p>{t(key, { count: graded, grade: Math.round(meanGrade) })}</p>
    </Card>
  );
}

function QuestionCard(statistics: QuestionStatistics) {
  const { t, i18n } = useTranslation('exam-session');
  const { item, asked, correct, unanswered, isWithdrawn } = statistics;
  const text = selectTranslation(item.text, i18n.language);
  const notes = [
    t('analysis.correctCount', { correct, asked }),
    unanswered > 0 && t('analysis.unanswered', { unanswered }),
    isWithdrawn && t('analysis.withdrawn'),
  ];
  return (
    <Card as="li">
      <h2 className="app-eyebrow">{[text?.story?.title, item.id].filter(Boolean).join(' · ')}</h2>
      <QuestionStem text={text?.question} />
      <Exhibit item={item} />
      <p>
        <strong>{t('analysis.difficulty', { share: formatShare(correct, asked) })}</strong>{' '}
        <span className="exam-quiet">{notes.filter(Boolean).join(' · ')}</span>
      </p>
      <table className="desk-table option-counts">
        <thead className="u-hidden">
          <tr>
            <th scope="col">{t('analysis.option')}</th>
            <th scope="col">{t('analysis.chosen')}</th>
          </tr>
        </thead>
        {item.kind === 'sequence' || item.kind === 'match' ? (
          item.options.map(({ id }, row) => <PairingRows key={id} {...statistics} row={row} />)
        ) : (
          <tbody>
            {item.options.map(({ id, isRight }, row) => (
              <CountRow
                key={id}
                label={text?.options[id] ?? id}
                isKey={isRight}
                count={statistics.counts[row]?.[0] ?? 0}
                of={asked}
              />
            ))}
          </tbody>
        )}
      </table>
    </Card>
  );
}

/** Lists the positions or partners that were chosen for one option. The correct one is always listed. */
function PairingRows({ item, counts, asked, row }: QuestionStatistics & { readonly row: number }) {
  const { t, i18n } = useTranslation('exam-session');
  const text = selectTranslation(item.text, i18n.language);
  return (
    <tbody>
      <tr>
        <th scope="rowgroup" colSpan={2}>
          {text?.options[item.options[row]?.id ?? '']}
        </th>
      </tr>
      {item.options.map(({ id }, column) => {
        const count = counts[row]?.[column] ?? 0;
        const label = text?.partners?.[id] ?? t('analysis.position', { position: column + 1 });
        return (
          (count > 0 || column === row) && (
            <CountRow key={id} label={label} isKey={column === row} count={count} of={asked} />
          )
        );
      })}
    </tbody>
  );
}

function CountRow(props: {
  readonly label: string;
  readonly isKey: boolean;
  readonly count: number;
  readonly of: number;
}) {
  const { t } = useTranslation('exam-session');
  const { label, isKey, count, of } = props;
  return (
    <tr data-key={isKey}>
      <th scope="row">
        {label} {isKey && <strong>{t('analysis.key')}</strong>}
      </th>
      <td className="desk-number">
        {count} ({formatShare(count, of)})
        <span className="option-bar" style={{ inlineSize: `${(100 * count) / of}%` }} />
      </td>
    </tr>
  );
}
