import type { World } from '#domain';
import { seconds } from '#kernel';
import { createPlan } from '../../pipeline.ts';
import type {
  CleanUp,
  CommandLinePlan,
  InteractiveProgram,
  ProgramContext,
  PromptOutputAndExitCode,
  PromptOutputItem,
  PromptOutputText,
} from '../../prompt-types.ts';
import { formatValues, type OpenTable, toLineFeeds } from '../formatting.ts';
import { MAX_DURATION_MS } from '../max-duration.ts';
import { createFatalError } from '../messages.ts';
import { getSize, measureMemory, type Value } from '../values/values.ts';
import type { Scope } from './scope.ts';

/** A part of a script. It yields a plan whenever it must act, wait or ask, and continues when that is done. */
export type Task<T = void> = Generator<CommandLinePlan, T, undefined>;
/** A task without a result, or an empty list for work that is already done. */
export type Work = Iterable<CommandLinePlan, unknown, undefined>;

/** A script takes one simulated second for this many steps, so that a loop sees time pass and can be interrupted. */
const STEPS_PER_SECOND = 20_000;
const MAX_STEPS = 8_000_000;
/** Each second of waiting takes this many steps off the count, so that a loop can poll for the whole duration. */
const STEPS_REFUNDED_PER_SECOND = 2_500;
const MAX_MEMORY_WORDS = 3_000_000;
const MAX_OUTPUT_LINES = 25_000;

/** Ends a script without a message. */
export class Stop extends Error {}

/** Ends a script after Ctrl+C. Only its `finally` blocks still run. */
export class Interruption extends Stop {}

/** Runs one input, and converts it to the chain of plans that a terminal executes. */
export class Runtime {
  context: ProgramContext;
  /** The code of the first error that was displayed. It takes precedence over the last program's exit code. */
  errorCode = 0;
  programExitCode = 0;
  errorCount = 0;
  /** The number of nested evaluations. */
  depth = 0;
  private readonly startedAt: number;
  private task: Task | undefined;
  private printed: PromptOutputItem[] = [];
  private unformatted: Value[] = [];
  private outputLines = 0;
  private isLineOpen = false;
  private steps = 0;
  private stepsAtPause = 0;
  private refundedSteps = 0;
  /** The latest table, which further objects continue even after a wait. */
  private readonly table: OpenTable = {};

  constructor(context: ProgramContext) {
    this.context = context;
    this.startedAt = context.world.now;
  }

  start(task: Task): CommandLinePlan {
    this.task = task;
    return this.resume(this.context);
  }

  /** The simulated time that the script has left. */
  get remainingMs(): number {
    return this.startedAt + MAX_DURATION_MS - this.context.world.now;
  }

  private resume({ world, at, reader }: ProgramContext, isInterrupted = false): CommandLinePlan {
    this.context = { world, at: { ...at, interactive: undefined }, reader };
    const plan = (isInterrupted ? this.task?.throw(new Interruption()) : this.task?.next())?.value;
    const output = this.printed;
    this.printed = [];
    if (!plan) return createPlan(this.context, { output, exitCode: this.errorCode || this.programExitCode });
    const cleanUp: CleanUp = (later, place) => this.resume({ world: later, at: place, reader }, true);
    const { interactive } = plan.place;
    if (interactive !== undefined)
      return { ...plan, opening: output, place: { ...plan.place, interactive: { ...interactive, cleanUp } } };
    let following: CommandLinePlan | undefined;
    const next: CommandLinePlan['next'] = (later, place) => {
      following ??= this.resume({ world: later, at: place, reader });
      return following;
    };
    return { ...plan, opening: output, next, waitFor: plan.waitFor && { ...plan.waitFor, cleanUp } };
  }

  /** Sends a value to the window. Objects are held back, so that they can share a table. */
  display(value: Value): void {
    this.countLines(Array.isArray(value) ? value.length : getSize(value) / 100 + 1);
    this.unformatted.push(value);
  }

  print(...output: readonly PromptOutputItem[]): void {
    const items = [
      ...formatValues(this.context, this.unformatted.splice(0), undefined, this.table),
      ...output,
    ];
    for (const item of items) this.printed.push(item);
    if (items.length > 0) this.isLineOpen = false;
  }

  /** Prints a script's own text. The next text continues its line if `keepsLineOpen` is set. */
  write(text: PromptOutputText, keepsLineOpen = false): void {
    this.countLines(text.kind === 'raw' ? 1 + text.text.length / 800 : 1);
    this.print();
    const line = text.kind === 'raw' ? { ...text, text: toLineFeeds(text.text) } : text;
    const start = this.isLineOpen && line.kind === 'raw' ? this.printed.pop() : undefined;
    this.print(
      start?.kind === 'raw' && line.kind === 'raw' ? { ...line, text: start.text + line.text } : line,
    );
    this.isLineOpen = keepsLineOpen;
  }

  private countLines(lines: number): void {
    this.outputLines += lines;
    if (this.outputLines > MAX_OUTPUT_LINES) throw createFatalError('tooMuchOutput');
  }

  /** Executes a plan, and returns its result without printing it. */
  *perform(plan: CommandLinePlan): Task<PromptOutputAndExitCode> {
    const { world, at } = this.context;
    // A plan can have been made for another computer, whose state does not become that of this shell.
    const place = plan.place.node === at.node ? { ...plan.place, interactive: undefined } : at;
    let result: PromptOutputAndExitCode = { output: [], exitCode: 0 };
    if (plan.commands.length === 0 && plan.waitFor === null && plan.effect === 'none') {
      result = plan.outcome([], world);
      this.context = { ...this.context, at: { ...place, files: result.files ?? plan.place.files } };
      return result;
    }
    // After the end of a run, no wait would ever finish.
    if (plan.commands.length === 0 && plan.waitFor !== null && world.goal.outcome !== 'running')
      throw new Stop();
    this.print();
    yield {
      ...plan,
      place,
      outcome(results, later) {
        result = plan.outcome(results, later);
        return { ...result, output: [] };
      },
    };
    return result;
  }

  /** Waits in simulated time. Returns whether the condition was met before the time was up. */
  *wait(spanMs: number, isDone: (world: World) => boolean = () => false): Task<boolean> {
    const { now } = this.context.world;
    yield* this.pause(spanMs, isDone);
    const refund = ((this.context.world.now - now) / seconds(1)) * STEPS_REFUNDED_PER_SECOND;
    this.refundedSteps = Math.min(this.steps, this.refundedSteps + refund);
    return isDone(this.context.world);
  }

  private *pause(spanMs: number, isDone: (world: World) => boolean = () => false): Task {
    const until = this.context.world.now + spanMs;
    if (spanMs > this.remainingMs) throw createFatalError('tooSlow');
    const waitFor = {
      timeoutMs: spanMs,
      done: (world: World) => world.now >= until || isDone(world),
      isSleep: true,
    };
    if (spanMs > 0) yield* this.perform(createPlan(this.context, { waitFor, isChained: true }));
  }

  /** Reads a line from the keyboard. */
  *ask(question: Omit<InteractiveProgram, 'readLine'>): Task<string> {
    if (this.context.at.isUnattended === true) throw createFatalError('needsConfirmation');
    let answer = '';
    const readLine: InteractiveProgram['readLine'] = (call) => {
      answer = call.rest;
      const plan = this.resume(call);
      const { interactive } = plan.place;
      return { ...plan, isSequence: true, ...(interactive && { interactive }) };
    };
    this.print();
    yield createPlan(this.context, { interactive: { ...question, readLine } });
    return answer;
  }

  readonly spend = (steps: number): void => {
    this.steps += steps;
    if (this.steps - this.refundedSteps > MAX_STEPS)
      throw createFatalError(this.refundedSteps > 0 ? 'tooBusy' : 'tooManySteps');
  };

  /** Counts a statement, a pass of a loop or a piped value, and lets a second pass if the script has used up the current one. */
  step(scope: Scope): Work {
    this.spend(4);
    if (this.steps - this.stepsAtPause < STEPS_PER_SECOND) return [];
    this.stepsAtPause = this.steps;
    const words = measureMemory(scope.listValues());
    this.checkMemory(words);
    this.spend(words / 200);
    return this.pause(seconds(1));
  }

  checkMemory(words: number): void {
    if (words > MAX_MEMORY_WORDS) throw createFatalError('tooLarge');
  }
}
