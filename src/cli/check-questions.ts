// Checks questions on every core. The threads take the next question from a shared counter.
import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { extname } from 'node:path';
import { Worker } from 'node:worker_threads';
import { checkQuestion, type LocatedQuestion, type QuestionOrigin } from '#courseware';

/** Starting a thread takes about as long as checking this many questions. */
const QUESTIONS_PER_THREAD = 25;

type Options = NonNullable<Parameters<typeof checkQuestion>[2]>;
type Checked = ReturnType<typeof checkQuestion>;

export interface QuestionQueue {
  readonly questions: readonly {
    readonly item: LocatedQuestion['item'];
    readonly location: ReturnType<LocatedQuestion['locate']>;
    readonly origin: QuestionOrigin;
  }[];
  readonly options: Options;
  /** Holds the index of the next question. */
  readonly next: Int32Array;
}

/** Checks questions until none is left. Returns the results by index. */
export function workThrough(
  { questions, options, next }: QuestionQueue,
  onTake?: (index: number) => void,
): ReadonlyMap<number, Checked> {
  const results = new Map<number, Checked>();
  for (;;) {
    const index = Atomics.add(next, 0, 1);
    const question = questions[index];
    if (question === undefined) return results;
    onTake?.(index);
    const { item, location, origin } = question;
    results.set(index, checkQuestion({ item, locate: () => location }, origin, options));
  }
}

/** Returns the results in the order of the questions. `onProgress` receives how many have been started. */
export async function checkQuestions(
  located: readonly (LocatedQuestion & { readonly origin: QuestionOrigin })[],
  options: Options,
  onProgress: (count: number) => void,
): Promise<readonly Checked[]> {
  const questions = located.map(({ item, locate, origin }) => ({ item, location: locate([]), origin }));
  const queue = {
    questions,
    options,
    next: new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT)),
  };
  // The extension is .ts in the sources and .js in the package.
  const file = new URL(`./question-worker${extname(import.meta.url)}`, import.meta.url);
  const length = Math.min(availableParallelism() - 1, questions.length / QUESTIONS_PER_THREAD);
  const replies = Array.from({ length }, () => once(new Worker(file, { workerData: queue }), 'message'));
  const own = workThrough(queue, onProgress);
  const others: readonly ReadonlyMap<number, Checked>[] = (await Promise.all(replies)).flat();
  return [own, ...others]
    .flatMap((results) => [...results])
    .toSorted(([a], [b]) => a - b)
    .map(([, checked]) => checked);
}
