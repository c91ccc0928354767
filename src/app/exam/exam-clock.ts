import { type Exam, type TimeUsed, usedOnReturn } from '#exam';

/** Measures elapsed exam time in this page. */
export interface ExamClock {
  usedMs(): number;
  /** Call when the candidate navigates away from the exam without closing the app. */
  leave(): void;
}

/**
 * Timers in a background tab still fire once a minute. A gap longer than this means that the computer was
 * asleep.
 */
const ASLEEP_MS = 90_000;

/** The timers of exams that the candidate has navigated away from since the page loaded. */
const left = new Map<string, () => number>();

/** Starts or resumes the exam timer. The wall clock determines how long the page was closed. */
export function startClock(exam: Pick<Exam, 'saveAndReturn'>, name: string, kept: TimeUsed): ExamClock {
  const before = Math.max(kept.usedMs, left.get(name)?.() ?? usedOnReturn(kept, Date.now(), exam));
  const passed = stopwatch(!exam.saveAndReturn);
  const usedMs = () => before + passed();
  const leave = () => {
    const then = usedMs();
    left.set(name, exam.saveAndReturn ? () => then : usedMs);
  };
  return { usedMs, leave };
}

/**
 * Returns a function that reports the elapsed ms. Users cannot change `performance.now()`, but some systems
 * pause it during sleep. If sleep counts, the wall clock is therefore used whenever it is ahead.
 */
function stopwatch(countsSleep: boolean): () => number {
  const begun = Date.now();
  let lookedAt = performance.now();
  let passed = 0;
  return () => {
    const step = performance.now() - lookedAt;
    lookedAt += step;
    if (countsSleep) passed = Math.max(passed + step, Date.now() - begun);
    else if (step < ASLEEP_MS) passed += step;
    return passed;
  };
}
