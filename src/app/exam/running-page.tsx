import { useCallback, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type Act, type Exam, limitOf } from '#exam';
import { navigate } from '../routes/use-route.ts';
import { useServices } from '../services/services.ts';
import { Loading } from '../shell/loading.tsx';
import type { Shared } from '../store/shared.ts';
import { closeExam } from './close-exam.ts';
import { startClock } from './exam-clock.ts';
import { useExamPlace } from './exam-place.ts';
import { afterTime, type ExamRecord, type RunningExam } from './exam-record.ts';
import { examRoute } from './exam-route.ts';
import { ExamTasks } from './exam-tasks.tsx';

/** How often the elapsed time is saved. */
const KEEP_EVERY_MS = 1000;

interface RunningProps {
  readonly exam: Exam;
  readonly record: Shared<ExamRecord>;
  readonly running: RunningExam;
}

/** Shows an exam that is in progress or being graded. */
export function RunningPage(props: RunningProps & { readonly isInRoom: boolean }) {
  const { exam, running, isInRoom } = props;
  const { sitting } = running;
  const act = useExam(exam, props.record, running);
  if (sitting.finishedAt !== null) return <Marking {...props} />;
  const leftMs = Math.max(0, limitOf(exam) - running.usedMs);
  return <ExamTasks sitting={sitting} leftMs={leftMs} isInRoom={isInRoom} act={act} />;
}

/** Runs the exam timer and returns a function that dispatches the candidate's actions. */
function useExam(exam: Exam, record: Shared<ExamRecord>, running: RunningExam): (act: Act) => void {
  const [clock] = useState(() => startClock(exam, `${exam.id} ${record.get().begun.at(-1)}`, running));
  const change = useCallback(
    (act: Act | null) => {
      const time = { usedMs: Math.round(clock.usedMs()), seenAt: Date.now() };
      void record.change((now) => afterTime(now, exam, time, act));
    },
    [exam, record, clock],
  );
  useEffect(() => {
    const pass = () => change(null);
    pass();
    const timer = setInterval(pass, KEEP_EVERY_MS);
    document.addEventListener('visibilitychange', pass);
    return () => {
      clearInterval(timer);
      document.removeEventListener('visibilitychange', pass);
      pass();
      clock.leave();
    };
  }, [change, clock]);
  return change;
}

/** Grades a finished exam and navigates to the result. */
function Marking({ exam, record, running }: RunningProps) {
  const { t } = useTranslation('exam');
  const { keeper } = useServices();
  const { rooms } = useExamPlace();
  const [problem, setProblem] = useState<{ readonly error: unknown } | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a finished exam is graded only once
  useEffect(() => {
    closeExam(keeper, { exam, rooms }, record, running).then(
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
      <Loading />
    </>
  );
}
