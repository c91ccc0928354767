import { useCallback, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type Exam, type ExamAction, getTimeLimitMs } from '#exam';
import type { ExamRecord, RunningExam } from '../../platform/progress/stored-exam.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { useServices } from '../../platform/services.ts';
import type { CrossTabStore } from '../../platform/store/cross-tab-store.ts';
import { useHiddenNavigation } from '../../shell/hidden-navigation.ts';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { useExamPageContext } from './exam-page-context.ts';
import { advanceExamRecord } from './exam-record.ts';
import { examRoute } from './exam-route.ts';
import { ExamAttemptView } from './exam-tasks.tsx';
import { startExamTimer } from './exam-timer.ts';
import { gradeAndStoreExam } from './grade-and-store-exam.ts';

/** How often the elapsed time is saved. */
const SAVE_INTERVAL_MS = 1000;

interface RunningProps {
  readonly exam: Exam;
  readonly record: CrossTabStore<ExamRecord>;
  readonly running: RunningExam;
}

/** Shows an exam that is in progress or being graded. */
export function RunningExamPage(props: RunningProps & { readonly isInRoom: boolean }) {
  const { exam, running, isInRoom } = props;
  const { sitting } = running;
  const act = useExam(exam, props.record, running);
  useHiddenNavigation();
  if (sitting.finishedAt !== null) return <Grading {...props} />;
  const leftMs = Math.max(0, getTimeLimitMs(exam) - running.usedMs);
  return <ExamAttemptView attempt={sitting} remainingMs={leftMs} isInLab={isInRoom} act={act} />;
}

/** Runs the exam timer and returns a function that dispatches the candidate's actions. */
function useExam(
  exam: Exam,
  record: CrossTabStore<ExamRecord>,
  running: RunningExam,
): (act: ExamAction) => void {
  const [clock] = useState(() => startExamTimer(exam, `${exam.id} ${record.get().begun.at(-1)}`, running));
  const change = useCallback(
    (act: ExamAction | null) => {
      const time = { usedMs: Math.round(clock.usedMs()), seenAt: Date.now() };
      void record.change((now) => advanceExamRecord(now, exam, time, act));
    },
    [exam, record, clock],
  );
  useEffect(() => {
    const tick = () => change(null);
    tick();
    const timer = setInterval(tick, SAVE_INTERVAL_MS);
    document.addEventListener('visibilitychange', tick);
    return () => {
      clearInterval(timer);
      document.removeEventListener('visibilitychange', tick);
      tick();
      clock.leave();
    };
  }, [change, clock]);
  return change;
}

/** Grades a finished exam and navigates to the result. */
function Grading({ exam, record, running }: RunningProps) {
  const { t } = useTranslation('exam');
  const services = useServices();
  const { rooms } = useExamPageContext();
  const [problem, setProblem] = useState<{ readonly error: unknown } | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a finished exam is graded only once
  useEffect(() => {
    gradeAndStoreExam(services, { exam, rooms }, record, running).then(
      (number) => navigate(examRoute(exam.id, number), 'replace'),
      (error: unknown) => setProblem({ error }),
    );
  }, []);
  if (problem !== null) throw problem.error;
  return (
    <>
      <p className="u-hidden" role="status">
        {t('run.marking')}
      </p>
      <LoadingScreen />
    </>
  );
}
