/** Runs a generator to its end, discarding the values that it yields, and returns its result. */
export function exhaust<T>(work: Generator<unknown, T>): T {
  for (;;) {
    const step = work.next();
    if (step.done) return step.value;
  }
}
