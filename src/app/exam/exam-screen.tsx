import { stock } from 'virtual:items';
import { loadLevel } from 'virtual:levels';
import { type ReactNode, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { Exam, Stock } from '#exam';
import { hrefOf } from '../routes/route.ts';
import { useServices } from '../services/services.ts';
import { useLevelTexts } from '../shell/level-title.ts';
import { Loading } from '../shell/loading.tsx';
import { NoticePage } from '../shell/notice-page.tsx';
import { usePromise } from '../shell/use-promise.ts';
import { useStore } from '../store/external-store.ts';
import type { Shared } from '../store/shared.ts';
import { readEvidence } from './close-exam.ts';
import { type ExamPlace, ExamPlaceProvider } from './exam-place.ts';
import { type ExamRecord, shareRecord } from './exam-record.ts';
import { examRoute } from './exam-route.ts';
import { bankOfEvidence, bankOfExam } from './question-bank.ts';
import { ResultPage } from './result-page.tsx';
import { RunningPage } from './running-page.tsx';
import { StartPage } from './start-page.tsx';
import './exam.css';

/** Shows a self-administered exam's start page, the attempt in progress, or an earlier result. */
export function ExamScreen(props: { readonly examId: string; readonly page: readonly string[] }) {
  const { examId } = props;
  const [number, part = null] = props.page;
  const { keeper } = useServices();
  const record = usePromise(() => shareRecord(keeper, examId), examId);
  if (number !== undefined && number !== 'room')
    return <Finished examId={examId} number={number} part={part} />;
  if (record === null) return <Loading />;
  return <Present key={examId} examId={examId} record={record} isInRoom={number === 'room'} />;
}

function Finished(props: { readonly examId: string; readonly number: string; readonly part: string | null }) {
  const { examId, number, part } = props;
  const { keeper } = useServices();
  const found = usePromise(async () => {
    const evidence = await readEvidence(keeper, number);
    return { evidence, bank: evidence === null ? stock : await bankOfEvidence(evidence) };
  }, number);
  if (found === null) return <Loading />;
  const { evidence, bank } = found;
  const exam = bank.exams.find(({ id }) => id === examId);
  if (exam === undefined || evidence?.exam.id !== examId) return <Missing />;
  return (
    <Alone exam={exam} bank={bank} seed={null}>
      <ResultPage evidence={evidence} number={number} part={part} missing={<Missing />} />
    </Alone>
  );
}

function Present(props: {
  readonly examId: string;
  readonly record: Shared<ExamRecord>;
  readonly isInRoom: boolean;
}) {
  const { examId, record, isInRoom } = props;
  const { running, begun } = useStore(record);
  const bank = usePromise(
    async () => (running === null ? stock : bankOfExam(running)),
    `${running?.sitting.seed}`,
  );
  if (bank === null) return <Loading />;
  const exam = bank.exams.find(({ id }) => id === examId);
  if (exam === undefined) return <Missing />;
  if (running === null) return <StartPage exam={exam} record={record} />;
  return (
    <Alone exam={exam} bank={bank} seed={running.sitting.seed}>
      <RunningPage key={begun.at(-1)} exam={exam} record={record} running={running} isInRoom={isInRoom} />
    </Alone>
  );
}

/**
 * Provides the environment for an exam that runs entirely in this browser. `seed` identifies the attempt in
 * progress.
 */
function Alone(props: {
  readonly exam: Exam;
  readonly bank: Stock;
  readonly seed: number | null;
  readonly children: ReactNode;
}) {
  const { exam, bank, seed, children } = props;
  const textsOf = useLevelTexts();
  const place = useMemo(
    (): Omit<ExamPlace, 'textOf'> => ({
      exam,
      objectives: bank.objectives,
      items: bank.items,
      pageOf: (...page) => examRoute(exam.id, ...page),
      wayOut: exam.saveAndReturn ? { screen: 'practice' } : null,
      rooms: { load: loadLevel, keyOf: (levelId) => `exam-room:${exam.id}:${seed}:${levelId}` },
    }),
    [exam, bank, seed],
  );
  const textOf = (levelId: string) => {
    const minutes = bank.rooms.find(({ level }) => level === levelId)?.minutes;
    return { ...textsOf(levelId), ...(minutes === undefined ? {} : { minutes }) };
  };
  return <ExamPlaceProvider value={{ ...place, textOf }}>{children}</ExamPlaceProvider>;
}

function Missing() {
  const { t } = useTranslation('exam');
  return (
    <NoticePage
      tone="neutral"
      title={t('missing.title')}
      actions={
        <a className="app-button" data-kind="primary" href={hrefOf({ screen: 'practice' })}>
          {t('start.back')}
        </a>
      }
    >
      <p>{t('missing.body')}</p>
    </NoticePage>
  );
}
