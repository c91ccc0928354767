import { type ReactNode, Suspense, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import {
  type ExamEvidence,
  type ExamQuestion,
  type ExamTask,
  formatCertificateNumber,
  isCorrectAnswer,
  isPerformanceTask,
  listWithdrawnTasks,
  type ObjectiveResult,
  PASS_SCORE,
} from '#exam';
import { formatDuration, formatPercent, selectTranslation } from '#i18n';
import { lazyView } from '#ui';
import { formatProductVersion } from '#version';
import {
  openAnswerHistory,
  recordExamReview,
  recordRevealedKeys,
} from '../../platform/progress/answer-history.ts';
import { recordSolvedExamTasks } from '../../platform/progress/solved-tasks.ts';
import { hrefOf, type Route } from '../../platform/routes/route.ts';
import { listExamCertifications } from '../../platform/routes/study-routes.ts';
import { useServices } from '../../platform/services.ts';
import { ActionButton, LinkButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { CheckboxField } from '../../shell/controls/choice.tsx';
import { downloadJson } from '../../shell/download.ts';
import { ErrorBoundary } from '../../shell/error-boundary.tsx';
import { QuestionView } from '../questions/question.tsx';
import { ExamDisclaimer } from './exam-disclaimer.tsx';
import { useExamPageContext } from './exam-page-context.ts';
import { formatAssessmentScore, useDateTimeFormatter } from './exam-summary.ts';
import { isUngradedSitting, meetsPassingScore, offersCertificate, passingScore } from './passing-score.ts';
import { ReadinessLinks } from './readiness-links.tsx';

const LabDebrief = lazyView(async () => (await import('./lab-debrief.tsx')).LabDebrief);
const TaskSolution = lazyView(async () => (await import('./task/task-solution.tsx')).TaskSolution);

interface ResultViewProps {
  readonly evidence: ExamEvidence;
  /** The level ID of the lab to review, or null to show the result. */
  readonly part: string | null;
  /** Returns the route to the result or one of its subpages. */
  readonly partOf: (...parts: readonly string[]) => Route;
  /** A note that is shown unless the score is perfect. */
  readonly note?: string;
  /** Content to show above the result. */
  readonly lead?: ReactNode;
  /** Links to show next to the certificate and evidence buttons. */
  readonly actions?: ReactNode;
  /** Renders additional content below each reviewed task. */
  readonly below?: (taskId: string) => ReactNode;
}

/** Shows an exam result by objective and by task, or the debrief of one of its labs. */
export function ResultView(props: ResultViewProps & { readonly missing: ReactNode }) {
  const { t } = useTranslation('exam');
  const { part, evidence, partOf, missing } = props;
  if (part === null) return <Result {...props} />;
  const save = evidence.rooms[part];
  const back = <LinkButton href={hrefOf(partOf())}>{t('result.toResult')}</LinkButton>;
  return save === undefined ? missing : <LabDebrief save={save} levelId={part} back={back} />;
}

/** The product version is in the file name, because earlier releases reject evidence with an unknown field. */
function downloadEvidence(evidence: ExamEvidence): void {
  const name = [evidence.exam.id, formatCertificateNumber(evidence), formatProductVersion()].join('-');
  downloadJson(`${name}.json`, evidence);
}

function Result(props: ResultViewProps) {
  const { t, i18n } = useTranslation(['exam', 'assessment']);
  const { exam, objectives } = useExamPageContext();
  const { evidence, partOf, note, lead } = props;
  const { result } = evidence;
  const { assessment } = exam;
  const isPassed = assessment === undefined ? meetsPassingScore(result) : undefined;
  const formatTime = useDateTimeFormatter();
  return (
    <div className="app-screen">
      <main className="app-page exam" id="main" tabIndex={-1}>
        <header className="app-page-header">
          <div>
            <p className="app-eyebrow">
              {selectTranslation(exam.text, i18n.language)?.title} · {formatTime(evidence.finishedAt)}
            </p>
            <h1>{assessment ? t('quiz.held.submitted') : t(isPassed ? 'result.passed' : 'result.failed')}</h1>
          </div>
        </header>
        {lead}
        <Card as="section" className="exam-result" data-passed={isPassed}>
          <p>
            <strong>
              {assessment
                ? formatAssessmentScore(result.points)
                : t('result.points', { points: result.points })}
            </strong>
          </p>
          <p>
            {assessment
              ? t(`assessment:${assessment}.rule`)
              : t('result.needed', { points: passingScore.get() })}
          </p>
          {isUngradedSitting(evidence) && <p>{t('lms.noCertificate')}</p>}
          {isPassed && !result.isPassed && <p>{t('result.certificateNeeds', { points: PASS_SCORE })}</p>}
          {result.points < 1000 && note !== undefined && <p>{note}</p>}
          <div className="app-row">
            {offersCertificate(evidence) && (
              <LinkButton kind="primary" href={hrefOf(partOf('certificate'))}>
                {t('certificate.title')}
              </LinkButton>
            )}
            <ActionButton onPress={() => downloadEvidence(evidence)}>{t('result.evidence')}</ActionButton>
            {props.actions}
          </div>
          <ExamDisclaimer exam={exam} />
        </Card>
        {assessment === undefined && (
          <section aria-labelledby="exam-bars">
            <h2 id="exam-bars">{t('result.objectives')}</h2>
            <ul className="exam-bars">
              {result.objectives.map((one) => (
                <Bar key={one.objective} {...one} />
              ))}
            </ul>
          </section>
        )}
        <ReadinessLinks certifications={listExamCertifications(exam, objectives)} />
        <Review {...props} />
      </main>
    </div>
  );
}

/**
 * Lists the tasks with their original numbers. The list can be filtered to those that did not earn full
 * credit.
 */
function Review({ evidence, partOf, below }: ResultViewProps) {
  const { t } = useTranslation('exam');
  const { items } = useExamPageContext();
  const [isFiltered, setFiltered] = useState(false);
  const { storage } = useServices();
  useEffect(() => {
    const now = Date.now();
    void openAnswerHistory(storage).then((history) =>
      history.change((before) => recordExamReview(before, evidence, items, now)),
    );
    void recordSolvedExamTasks(storage, evidence.result);
  }, [storage, evidence, items]);
  const { tasks } = evidence.sitting;
  const withdrawn = listWithdrawnTasks(evidence);
  const missed = tasks.filter((task) => {
    if (withdrawn.includes(task.id)) return false;
    if (task.kind === 'room') return evidence.result.rooms[task.id] !== 100;
    return items.some((item) => item.id === task.id && !isCorrectAnswer(item, task.answer));
  });
  return (
    <section aria-labelledby="exam-review">
      <h2 id="exam-review">{t('result.review')}</h2>
      {(missed.length > 0 || isFiltered) && (
        <CheckboxField className="exam-filter" checked={isFiltered} onChange={setFiltered}>
          {t('result.onlyMissed', { missed: missed.length })}
        </CheckboxField>
      )}
      <ol className="exam-review">
        {(isFiltered ? missed : tasks).map((task) => {
          const name = t('run.name', { number: tasks.indexOf(task) + 1 });
          return (
            <Card as="li" key={task.id}>
              <h3 className="app-eyebrow">{name}</h3>
              <ErrorBoundary name={name}>
                {task.kind === 'room' ? (
                  <ReviewedLevel task={task} evidence={evidence} partOf={partOf} />
                ) : (
                  <ReviewedQuestion task={task} seed={evidence.sitting.seed} />
                )}
              </ErrorBoundary>
              {below?.(task.id)}
            </Card>
          );
        })}
      </ol>
    </section>
  );
}

/** Names an objective as the exam's own question bank does, which can be a custom or an archived one. */
function useExamObjectiveName(objective: string): string {
  const { i18n } = useTranslation();
  const { objectives } = useExamPageContext();
  const text = objectives.find(({ id }) => id === objective)?.text ?? {};
  return selectTranslation(text, i18n.language) ?? objective;
}

function Bar({ objective, share }: ObjectiveResult) {
  const { t } = useTranslation('exam');
  const name = useExamObjectiveName(objective);
  return (
    <li>
      <span>{name}</span>
      {share === null ? (
        <span className="exam-quiet">{t('result.few')}</span>
      ) : (
        <>
          <meter aria-label={name} value={share} />
          <span>{formatPercent(share, 0)}</span>
        </>
      )}
    </li>
  );
}

/** Shows the grade of a lab or performance task, and the solution of a task that was failed or skipped. */
function ReviewedLevel(props: Pick<ResultViewProps, 'evidence' | 'partOf'> & { readonly task: ExamTask }) {
  const { t } = useTranslation('exam');
  const { task, evidence, partOf } = props;
  const { title } = useExamPageContext().textOf(task.id);
  const topic = useExamObjectiveName(task.objective);
  const grade = evidence.result.rooms[task.id] ?? 0;
  return (
    <>
      <h3>{title}</h3>
      <p>{t('result.grade', { grade })}</p>
      {grade === 0 && evidence.rooms[task.id] === undefined && <p>{t('result.noWork')}</p>}
      <p className="exam-quiet">{t('result.topic', { topic })}</p>
      {isPerformanceTask(task.id) && grade < 100 && (
        <ErrorBoundary name={t('task.solution')}>
          <Suspense>
            <TaskSolution id={task.id} />
          </Suspense>
        </ErrorBoundary>
      )}
      {evidence.rooms[task.id] !== undefined && (
        <p>
          <LinkButton aria-label={`${t('result.debrief')}: ${title}`} href={hrefOf(partOf(task.id))}>
            {t('result.debrief')}
          </LinkButton>
        </p>
      )}
    </>
  );
}

/** Shows a question with the candidate's answer and the answer key. */
function ReviewedQuestion(props: {
  readonly task: Extract<ExamTask, { kind: 'item' }>;
  readonly seed: number;
}) {
  const { t } = useTranslation('exam');
  const { task, seed } = props;
  const item = useExamPageContext().items.find(({ id }) => id === task.id);
  if (item === undefined) return <p>{t('result.gone')}</p>;
  if (task.answer.length === 0) return <BlankQuestion item={item} seed={seed} />;
  return (
    <>
      <p className="exam-quiet">
        <strong>{t(isCorrectAnswer(item, task.answer) ? 'result.right' : 'result.wrong')}</strong>{' '}
        {task.at !== null && t('result.answered', { time: formatDuration(task.at) })}
      </p>
      <QuestionView item={item} answer={task.answer} seed={seed} isExplained />
    </>
  );
}

/** Shows a blank question's key only on request, so that the question can still earn full credit in practice. */
function BlankQuestion({ item, seed }: { readonly item: ExamQuestion; readonly seed: number }) {
  const { t } = useTranslation('exam');
  const { storage } = useServices();
  const [isRevealed, setRevealed] = useState(false);
  const toggle = () => {
    setRevealed(!isRevealed);
    // The pretest and posttest do not count as practice.
    if (isRevealed || item.form !== undefined) return;
    const now = Date.now();
    void openAnswerHistory(storage).then((history) =>
      history.change((before) => recordRevealedKeys(before, [item.id], now)),
    );
  };
  return (
    <>
      <div className="app-row">
        <p className="exam-quiet">{t('result.notAnswered')}</p>
        <ActionButton size="small" onPress={toggle}>
          {t(isRevealed ? 'result.hideAnswer' : 'result.showAnswer')}
        </ActionButton>
      </div>
      <QuestionView item={item} answer={[]} seed={seed} isExplained={isRevealed} />
    </>
  );
}
