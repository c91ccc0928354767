import type { CommandResult, World } from '#domain';
import { createPlan } from '../../pipeline.ts';
import type { CommandLinePlan, PromptWait } from '../../prompt-types.ts';
import { Interruption, type Runtime, type Task } from './runtime.ts';

/** A task that has submitted its commands, and waits for their result. */
interface Waiting {
  readonly plan: CommandLinePlan;
  readonly wait: PromptWait;
  readonly results: readonly CommandResult[];
  readonly untilMs: number;
}

const isOver = ({ wait, results, untilMs }: Waiting, world: World): boolean =>
  results.some(({ ok }) => !ok) ||
  wait.done(world) ||
  world.now >= untilMs ||
  world.goal.outcome !== 'running';

/** Runs a task until it has to wait. Returns null when it has ended. */
function* advance(runtime: Runtime, task: Task): Task<Waiting | null> {
  for (let { value: plan } = task.next(); plan; plan = task.next().value) {
    const { waitFor: wait } = plan;
    if (wait === null) {
      yield plan;
      continue;
    }
    let results: readonly CommandResult[] = [];
    const outcome: CommandLinePlan['outcome'] = (own) => {
      results = own;
      return { output: [], exitCode: 0 };
    };
    yield { ...plan, waitFor: null, outcome };
    return { plan, wait, results, untilMs: runtime.context.world.now + (wait.timeoutMs ?? Infinity) };
  }
  return null;
}

function* waitForAny(runtime: Runtime, waiting: readonly Waiting[]): Task {
  const done = (world: World) => waiting.some((one) => isOver(one, world));
  if (waiting.length === 0 || done(runtime.context.world)) return;
  const spanMs = Math.min(...waiting.map(({ untilMs }) => untilMs)) - runtime.context.world.now;
  const progress = waiting[0]?.wait.progress;
  const waitFor = {
    timeoutMs: Number.isFinite(spanMs) ? spanMs : null,
    done,
    isSleep: waiting.some(({ wait }) => wait.isSleep === true),
    ...(progress && { progress }),
  };
  yield* runtime.perform(createPlan(runtime.context, { waitFor, isChained: true }));
}

/** Unwinds a task, so that its `finally` blocks run. */
function* interrupt(task: Task): Task {
  try {
    const { value: plan } = task.throw(new Interruption());
    if (plan) yield plan;
    yield* task;
  } catch (error) {
    if (!(error instanceof Interruption)) throw error;
  }
}

/** Runs tasks at the same time: while one waits, the others continue. `flush` runs whenever one waits or ends. */
export function* runInParallel(runtime: Runtime, tasks: readonly Task[], flush: () => Task): Task {
  const [only] = tasks;
  if (only !== undefined && tasks.length === 1) {
    yield* only;
    return yield* flush();
  }
  const { depth } = runtime;
  const running = new Map<Task, Waiting | null>(tasks.map((task) => [task, null]));
  try {
    while (running.size > 0) {
      for (const [task, waiting] of running) {
        const { world, at } = runtime.context;
        if (waiting !== null && !isOver(waiting, world)) continue;
        const files = waiting?.plan.outcome(waiting.results, world).files;
        if (files !== undefined) runtime.context = { ...runtime.context, at: { ...at, files } };
        const next = yield* advance(runtime, task);
        if (next === null) running.delete(task);
        else running.set(task, next);
        yield* flush();
      }
      yield* waitForAny(
        runtime,
        [...running.values()].filter((one) => one !== null),
      );
    }
  } catch (error) {
    if (error instanceof Interruption) for (const task of running.keys()) yield* interrupt(task);
    // An abandoned task never leaves its nested evaluations.
    runtime.depth = depth;
    throw error;
  }
}
