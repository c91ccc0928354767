import { useTranslation } from 'react-i18next';
import { examRoutes } from '#api';
import { type CandidatePaperReview, type ExamTask, isCorrectAnswer, isWorking } from '#exam';
import { Card } from '../../../shell/controls/card.tsx';
import { ErrorBoundary } from '../../../shell/error-boundary.tsx';
import { formatAssessmentScore, useDateTimeFormatter } from '../../../study/exam/exam-summary.ts';
import { QuestionView } from '../../../study/questions/question.tsx';
import { useInstructorQuery } from '../data/instructor-api.ts';
import { ExamReportPage, type ExamReportProps } from './exam-report-page.tsx';
import { LabResultSummary } from './lab-result-summary.tsx';

export const usePaperReview = (seat: string) => useInstructorQuery(examRoutes.getPaper({ id: seat }));

/** Shows a candidate's tasks with their answers and the answer key, during or after the exam. */
export function PaperPage({ seat, ...props }: ExamReportProps & { readonly seat: string }) {
  const { t } = useTranslation(['exam-session', 'exam']);
  const query = usePaperReview(seat);
  const name = props.overview.candidates.find(({ id }) => id === seat)?.name ?? query.data?.name ?? '';
  return (
    <ExamReportPage {...props} title={t('paper.title', { name })} query={query}>
      {(paper) => (
        <>
          <PaperStatus paper={paper} />
          <ol className="exam-review">
            {paper.sitting.tasks.map((task, index) => {
              const label = t('exam:run.name', { number: index + 1 });
              return (
                <Card as="li" key={task.id}>
                  <h2 className="app-eyebrow">{label}</h2>
                  <ErrorBoundary name={label}>
                    <SubmittedTask paper={paper} task={task} />
                  </ErrorBoundary>
                </Card>
              );
            })}
          </ol>
        </>
      )}
    </ExamReportPage>
  );
}

function PaperStatus({ paper }: { readonly paper: CandidatePaperReview }) {
  const { t } = useTranslation(['exam-session', 'class']);
  const formatTime = useDateTimeFormatter();
  const { now, score } = paper;
  const isAssessment = paper.items.some(({ form }) => form !== undefined);
  const progress = isWorking(paper) ? 'working' : now.begunAt === null ? 'notStarted' : 'ungraded';
  return (
    <Card className="exam-result" data-passed={isAssessment ? undefined : score?.isPassed}>
      <p role="status">
        {score === null ? (
          t(`paper.${progress}`, { time: formatTime(now.clock) })
        ) : (
          <strong>
            {isAssessment
              ? formatAssessmentScore(score.points)
              : t(score.isPassed ? 'class:certificate.passed' : 'class:certificate.failed', score)}
          </strong>
        )}
      </p>
      {now.late > 0 && <p>{t('paper.late', { count: now.late })}</p>}
    </Card>
  );
}

/** Shows a question with the candidate's answer and the answer key, or a lab with its result. */
export function SubmittedTask({
  paper,
  task,
}: {
  readonly paper: CandidatePaperReview;
  readonly task: ExamTask;
}) {
  const { t } = useTranslation(['exam-session', 'exam']);
  const [item, lab] = [paper.items.find(({ id }) => id === task.id), paper.labs[task.id]];
  return (
    <>
      {paper.withdrawn.includes(task.id) && <p className="app-notice">{t('paper.withdrawn')}</p>}
      {lab !== undefined && <LabResultSummary id={task.id} lab={lab} version={paper.now.clock} />}
      {task.kind === 'item' && item !== undefined && (
        <>
          <p>
            <strong>
              {task.answer.length === 0
                ? t('exam:result.notAnswered')
                : t(isCorrectAnswer(item, task.answer) ? 'exam:result.right' : 'exam:result.wrong')}
            </strong>
          </p>
          <QuestionView item={item} answer={task.answer} seed={paper.sitting.seed} isExplained />
        </>
      )}
    </>
  );
}
