import { stock } from 'virtual:items';
import { taskIndex } from 'virtual:performance-tasks';
import { type ReactNode, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { Exam, QuestionBank } from '#exam';
import { selectTranslation } from '#i18n';
import { canOpenRoute } from '../../platform/routes/page-host.ts';
import type { Route } from '../../platform/routes/route.ts';
import { useServices } from '../../platform/services.ts';
import type { CrossTabStore } from '../../platform/store/cross-tab-store.ts';
import type { LevelTitleAndSummary } from '../../platform/store/custom-level-index.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { useLevelTitleLookup } from '../../shell/level-title.ts';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { NoticePage } from '../../shell/notice-page.tsx';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';
import { type ExamPageContext, ExamPageContextProvider } from './exam-page-context.ts';
import { type ExamRecord, openExamRecord } from './exam-record.ts';
import { examRoute } from './exam-route.ts';
import { readGradedExamEvidence } from './grade-and-store-exam.ts';
import { loadLevelOrTask } from './load-level-or-task.ts';
import { LocalResultPage } from './local-result-page.tsx';
import { loadBankForGradedExam, loadBankForRunningExam } from './question-bank.ts';
import { RunningExamPage } from './running-page.tsx';
import { StartPage } from './start-page.tsx';
import { useTaskTitleLabel } from './task/task-titles.ts';
import './exam.css';

const EXAM_LIST: Route = { screen: 'exams' };

/** Shows a self-administered exam's start page, the attempt in progress, or an earlier result. */
export function LocalExamScreen(props: { readonly examId: string; readonly page: readonly string[] }) {
  const { examId } = props;
  const [number, part = null] = props.page;
  const { storage } = useServices();
  const record = useResolvedValue(() => openExamRecord(storage, examId), examId);
  if (number !== undefined && number !== 'room')
    return <Finished examId={examId} number={number} part={part} />;
  if (record === null) return <LoadingScreen />;
  return <CurrentAttempt key={examId} examId={examId} record={record} isInLab={number === 'room'} />;
}

function Finished(props: { readonly examId: string; readonly number: string; readonly part: string | null }) {
  const { examId, number, part } = props;
  const { storage } = useServices();
  const found = useResolvedValue(async () => {
    const evidence = await readGradedExamEvidence(storage, number);
    return { evidence, bank: evidence === null ? stock : await loadBankForGradedExam(evidence) };
  }, number);
  if (found === null) return <LoadingScreen />;
  const { evidence, bank } = found;
  const exam = bank.exams.find(({ id }) => id === examId);
  if (exam === undefined || evidence?.exam.id !== examId) return <Missing />;
  return (
    <LocalExamProvider exam={exam} bank={bank} seed={null}>
      <LocalResultPage evidence={evidence} number={number} part={part} missing={<Missing />} />
    </LocalExamProvider>
  );
}

function CurrentAttempt(props: {
  readonly examId: string;
  readonly record: CrossTabStore<ExamRecord>;
  readonly isInLab: boolean;
}) {
  const { examId, record, isInLab } = props;
  const { running, begun } = useStore(record);
  const bank = useResolvedValue(
    async () => (running === null ? stock : loadBankForRunningExam(running)),
    `${running?.sitting.seed}`,
  );
  if (bank === null) return <LoadingScreen />;
  const exam = bank.exams.find(({ id }) => id === examId);
  if (exam === undefined) return <Missing />;
  if (running === null) return <StartPage exam={exam} record={record} />;
  return (
    <LocalExamProvider exam={exam} bank={bank} seed={running.sitting.seed}>
      <RunningExamPage key={begun.at(-1)} exam={exam} record={record} running={running} isInRoom={isInLab} />
    </LocalExamProvider>
  );
}

/**
 * Provides the environment for an exam that runs entirely in this browser. `seed` identifies the attempt in
 * progress.
 */
function LocalExamProvider(props: {
  readonly exam: Exam;
  readonly bank: QuestionBank;
  readonly seed: number | null;
  readonly children: ReactNode;
}) {
  const { exam, bank, seed, children } = props;
  const textsOf = useLevelOrTaskText();
  const environment = useMemo(
    (): Omit<ExamPageContext, 'textOf'> => ({
      exam,
      objectives: bank.objectives,
      items: bank.items,
      pageOf: (...page) => examRoute(exam.id, ...page),
      wayOut: exam.saveAndReturn && canOpenRoute(EXAM_LIST) ? EXAM_LIST : null,
      rooms: { load: loadLevelOrTask, keyOf: (levelId) => `exam-room:${exam.id}:${seed}:${levelId}` },
    }),
    [exam, bank, seed],
  );
  const textOf = (levelId: string) => {
    const minutes = bank.rooms.find(({ level }) => level === levelId)?.minutes;
    return { ...textsOf(levelId), ...(minutes === undefined ? {} : { minutes }) };
  };
  return <ExamPageContextProvider value={{ ...environment, textOf }}>{children}</ExamPageContextProvider>;
}

/** Returns a function that looks up the title and summary of a lab or performance task. */
function useLevelOrTaskText(): (levelId: string) => LevelTitleAndSummary {
  const { i18n } = useTranslation('exam');
  const levelTextOf = useLevelTitleLookup();
  const label = useTaskTitleLabel();
  return (levelId) => {
    const task = taskIndex.find(({ id }) => id === levelId);
    if (task === undefined) return levelTextOf(levelId);
    return { title: label(levelId, selectTranslation(task.titles, i18n.language) ?? ''), summary: '' };
  };
}

function Missing() {
  const { t } = useTranslation('exam');
  return (
    <NoticePage tone="neutral" title={t('missing.title')}>
      <p>{t('missing.body')}</p>
    </NoticePage>
  );
}
