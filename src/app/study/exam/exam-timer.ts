import { type ElapsedExamTime, type Exam, getElapsedOnResume } from '#exam';

/** Measures elapsed exam time in this page. */
export interface ExamTimer {
  usedMs(): number;
  /** Keeps the elapsed time for resuming. Call it when the candidate leaves the exam but not the app. */
  leave(): void;
}

/**
 * A gap between timer ticks that is longer than this means that the computer was asleep. Timers in a
 * background tab still fire once a minute.
 */
const ASLEEP_MS = 90_000;

/** The timers of exams that the candidate has navigated away from since the page loaded. */
const detachedTimers = new Map<string, () => number>();

/** Starts or resumes the exam timer. The wall clock determines how long the page was closed. */
export function startExamTimer(
  exam: Pick<Exam, 'saveAndReturn'>,
  name: string,
  stored: ElapsedExamTime,
): ExamTimer {
  const before = Math.max(
    stored.usedMs,
    detachedTimers.get(name)?.() ?? getElapsedOnResume(stored, Date.now(), exam),
  );
  const elapsed = stopwatch(!exam.saveAndReturn);
  const usedMs = () => before + elapsed();
  const leave = () => {
    const then = usedMs();
    detachedTimers.set(name, exam.saveAndReturn ? () => then : usedMs);
  };
  return { usedMs, leave };
}

/**
 * Returns a function that reports the elapsed ms. Users cannot change `performance.now()`, but some systems
 * pause it during sleep. If sleep counts, the wall clock is therefore used whenever it is ahead.
 */
function stopwatch(countsSleep: boolean): () => number {
  const startedAt = Date.now();
  let sampledAt = performance.now();
  let elapsed = 0;
  return () => {
    const step = performance.now() - sampledAt;
    sampledAt += step;
    if (countsSleep) elapsed = Math.max(elapsed + step, Date.now() - startedAt);
    else if (step < ASLEEP_MS) elapsed += step;
    return elapsed;
  };
}
