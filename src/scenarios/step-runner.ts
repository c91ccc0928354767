import { type DomainEvent, deviceId, type Reason } from '#domain';
import { deviceOperatingStatus, eventsSinceRunStart, listRunningCopies } from '#domain/selectors';
import { DAY_MS } from '#kernel';
import { timeOfDayToMs } from '#levels';
import { isFailureExitCode, toWindowsErrorCode, untranslatedFormatter } from '#prompt';
import { simulateUntil, worldToScriptTarget } from '#session';
import { buildEvs, configureLogs } from './build-evs.ts';
import type { ExpectationBaseline, ExpectationCheckResult } from './definitions.ts';
import { type Expectation, findMismatch, findUnknownName } from './expectations.ts';
import { timeSpanToMs } from './fields.ts';
import type { GivenEvs } from './given-schema.ts';
import { HelpDesk } from './help-desk.ts';
import { formatRejection, LabBuildError, LabBuilder, type ScenarioLab } from './lab-builder.ts';
import type { ScenarioStep } from './scenario-schema.ts';
import { findOutputMismatch, ScenarioShell } from './scenario-shell.ts';
import { expandNameShorthand } from './shorthand.ts';
import { StepScheduler } from './step-scheduler.ts';
import { findUnknownStepName, isAlreadyDone, stepToCommands } from './steps.ts';
import { getDowntimeByEvs } from './subjects/availability.ts';
import { checkResourceStateHistory } from './subjects/groups.ts';

/** An event, timed relative to the start of the scenario. */
export interface ScenarioEvent {
  readonly atMs: number;
  readonly type: DomainEvent['type'];
  readonly data: Readonly<Record<string, string | number | boolean>>;
}

/** Whether an expected code matches a rejection, either by reason name or by Windows error number. */
function matchesCode(
  { reason, errorCode }: Reason & { readonly errorCode?: number },
  code: string | number | undefined,
): boolean {
  return code === undefined || code === reason || Number(code) === toWindowsErrorCode(reason, errorCode);
}

/** Runs the steps of one scenario in a lab. */
export class StepRunner {
  /** The reason for the latest rejected step, excluding scheduled steps. */
  rejection: Reason | undefined;
  readonly #lab: ScenarioLab;
  #lostAtStart: ExpectationBaseline['lostAtStart'];
  #lastFault: number;
  #lastRequest: number;
  /** The number of events before the latest action step. */
  #eventsBefore = 0;
  #toStart = new Set<string>();
  #scheduler = new StepScheduler();
  readonly #shell: ScenarioShell;
  readonly #helpDesk: HelpDesk;

  constructor(lab: ScenarioLab, shell = new ScenarioShell(() => untranslatedFormatter)) {
    this.#shell = shell;
    this.#lab = lab;
    this.#lastFault = lab.stage.world().now;
    this.#lastRequest = this.#lastFault;
    this.#helpDesk = new HelpDesk(lab.stage.world());
    this.#lostAtStart = getDowntimeByEvs(lab.stage.world());
  }

  /** Returns a runner that continues from this point on a copy of the stage. */
  fork(stage: ScenarioLab['stage'], shell: ScenarioShell): StepRunner {
    const copy = new StepRunner({ ...this.#lab, stage }, shell);
    copy.rejection = this.rejection;
    copy.#lostAtStart = this.#lostAtStart;
    copy.#lastFault = this.#lastFault;
    copy.#lastRequest = this.#lastRequest;
    copy.#eventsBefore = this.#eventsBefore;
    copy.#toStart = new Set(this.#toStart);
    copy.#scheduler = this.#scheduler.fork();
    copy.#helpDesk.takeOver(this.#helpDesk);
    return copy;
  }

  /** The time since the start of the scenario. */
  get atMs(): number {
    return this.#world.now;
  }

  trace(): readonly ScenarioEvent[] {
    return eventsSinceRunStart(this.#world.events).map(({ at, type, data }) => ({
      atMs: at,
      type,
      data: data as ScenarioEvent['data'],
    }));
  }

  /** Runs one step. Returns a failure description, or null on success. */
  run(step: ScenarioStep): ExpectationCheckResult {
    const { wait, at, clock, expect, within, never, always, refused, colleague, fault } = step;
    if (wait !== undefined) return this.#advanceTo(this.atMs + timeSpanToMs(wait));
    if (at !== undefined) return this.#advanceTo(timeSpanToMs(at));
    if (clock !== undefined) return this.#advanceTo(this.atMs + this.#msUntil(clock));
    if (expect !== undefined) return findMismatch(this.#world, expect, this.#since);
    if (within !== undefined) return this.#within(within);
    if (always !== undefined) return this.#always(always);
    if (never !== undefined) return this.#never(never);
    if (refused !== undefined) return this.#expectRejection(refused);
    if (colleague !== undefined) this.#scheduler.schedule(colleague.step, colleague, this.atMs);
    else if (fault?.in !== undefined || fault?.when !== undefined)
      this.#scheduler.schedule({ fault: { ...fault, in: undefined, when: undefined } }, fault, this.atMs);
    else return this.#runAction(step);
    return null;
  }

  /** Types a line in a computer's Command Prompt window and waits for its output. */
  type(on: string, line: string): void {
    this.#runCommandLine({ line, on }, true);
  }

  get #world() {
    return this.#lab.stage.world();
  }

  get #since(): ExpectationBaseline {
    return {
      start: 0,
      lastFault: this.#lastFault,
      lastRequest: this.#lastRequest,
      lostAtStart: this.#lostAtStart,
      helpDesk: this.#helpDesk,
    };
  }

  /**
   * Runs a `within` step: advances time until the expectation is met or the time limit expires. Also accepts
   * a transient state that the previous step entered and left at the current time.
   */
  #within({ time, expect }: NonNullable<ScenarioStep['within']>): ExpectationCheckResult {
    const { events, now } = this.#world;
    const sinceEvent = now === this.#lastRequest ? this.#eventsBefore : events.length;
    const wasMet = this.#advanceUntil(time, () => this.#checkStates(expect, sinceEvent).includes(null));
    return wasMet ? null : findMismatch(this.#world, expect, this.#since);
  }

  #always({ for: span, expect }: NonNullable<ScenarioStep['always']>): ExpectationCheckResult {
    const sinceEvent = this.#world.events.length;
    const findViolation = () =>
      this.#checkStates(expect, sinceEvent).find((result) => result !== null) ?? null;
    this.#advanceUntil(span, () => findViolation() !== null);
    return findViolation();
  }

  #never({ for: span, expect }: NonNullable<ScenarioStep['never']>): ExpectationCheckResult {
    const sinceEvent = this.#world.events.length;
    const wasKnown = findUnknownName(this.#world, expect) === null;
    const wasMet = this.#advanceUntil(span, () => this.#checkStates(expect, sinceEvent).includes(null));
    if (wasMet) return 'the condition became true';
    return wasKnown ? null : findUnknownName(this.#world, expect);
  }

  /** Checks the current state and every state since event index `sinceEvent`. */
  #checkStates(expect: Expectation, sinceEvent: number): readonly ExpectationCheckResult[] {
    return [
      findMismatch(this.#world, expect, this.#since),
      ...checkResourceStateHistory(this.#world, expect, sinceEvent),
    ];
  }

  /** Runs a step that changes something. The recurrence of an intermittent fault does not count as a new fault. */
  #runAction(step: ScenarioStep, isRecurrence = false): ExpectationCheckResult {
    if (step.run !== undefined) return this.#runCommandStep(step.run);
    this.#eventsBefore = this.#world.events.length;
    if (step.fault !== undefined && !isRecurrence) this.#lastFault = this.#world.now;
    if (step.fault?.flapping !== undefined)
      this.#scheduler.startFlapping(step.fault, step.fault.flapping, this.atMs);
    if (step.heal !== undefined) this.#scheduler.stopFlapping(step.heal);
    this.#lastRequest = this.#world.now;
    const evs = expandNameShorthand<GivenEvs>(step.create?.evs);
    if (evs !== undefined) return this.#createEvs(evs);
    if (step.powerOn !== undefined && this.#isShuttingDown(step.powerOn)) {
      this.#toStart.add(step.powerOn);
      return null;
    }
    const { stage, plan } = this.#lab;
    for (const command of stepToCommands(step, this.#world, plan)) {
      if (isAlreadyDone(step, stage.query(command))) continue;
      const result = stage.submit(command);
      if (!result.ok)
        return this.#reject(findUnknownStepName(step, this.#world) ?? formatRejection(result), result);
    }
    if (step.files !== undefined) this.#advanceUntil('1d', () => listRunningCopies(this.#world).length === 0);
    return null;
  }

  /** A line that only displays something is not a request, so later checks still refer to the previous one. */
  #runCommandStep(given: NonNullable<ScenarioStep['run']>): ExpectationCheckResult {
    const { events, now } = this.#world;
    const prints = typeof given === 'string' ? undefined : given.prints;
    const { exitCode, results, output } = this.#runCommandLine(given, prints !== undefined);
    if (results.length > 0) [this.#eventsBefore, this.#lastRequest] = [events.length, now];
    if (prints !== undefined) return findOutputMismatch(output, String(prints));
    return isFailureExitCode(exitCode) ? `the command failed with error ${exitCode}` : null;
  }

  #reject(description: string, because: Reason | undefined): string {
    this.rejection = because;
    return `the step was rejected: ${description}`;
  }

  #runCommandLine(given: NonNullable<ScenarioStep['run']>, isTyped = false) {
    return this.#shell.run(this.#lab, given, (untilMs, done) => this.#advanceUntilMs(untilMs, done), isTyped);
  }

  /** Creates an EVS. This advances time, because the network name and disk must come online first (E-29). */
  #createEvs(evs: GivenEvs): ExpectationCheckResult {
    try {
      const builder = new LabBuilder(this.#lab.stage, this.#lab.plan);
      buildEvs(builder, evs);
      configureLogs(builder, evs);
      return null;
    } catch (problem) {
      if (problem instanceof LabBuildError) return this.#reject(problem.message, problem.because);
      throw problem;
    }
  }

  /** Checks that a step is rejected. It runs on a copy of the lab, so accepted commands have no effect. */
  #expectRejection({ step, code }: NonNullable<ScenarioStep['refused']>): ExpectationCheckResult {
    const copy: ScenarioLab = { ...this.#lab, stage: worldToScriptTarget(this.#world) };
    if (step.run !== undefined)
      return checkCommandLineFailure(
        new StepRunner(copy, this.#shell.fork()).#runCommandLine(step.run),
        code,
      );
    const evs = expandNameShorthand<GivenEvs>(step.create?.evs);
    if (evs !== undefined)
      return new StepRunner(copy).#createEvs(evs) === null ? 'the step was accepted' : null;
    const commands = stepToCommands(step, this.#world, this.#lab.plan);
    if (commands.length === 0) return 'the step produced no commands';
    for (const command of commands) {
      if (isAlreadyDone(step, copy.stage.query(command))) continue;
      const result = copy.stage.submit(command);
      if (!result.ok) return matchesCode(result, code) ? null : this.#reject(formatRejection(result), result);
    }
    return 'the step was accepted';
  }

  #isShuttingDown(node: string): boolean {
    return deviceOperatingStatus(this.#world, deviceId(node)) === 'shuttingDown';
  }

  /** Starts computers whose `powerOn` step was deferred because they were still shutting down. */
  #startPendingComputers(): void {
    for (const node of this.#toStart) {
      if (this.#isShuttingDown(node)) continue;
      this.#toStart.delete(node);
      for (const command of stepToCommands({ powerOn: node }, this.#world, this.#lab.plan))
        this.#lab.stage.submit(command);
    }
  }

  /** Runs the scheduled steps that are due. Rejections are ignored. */
  #runDueSteps(): void {
    const isMet = (expected: Expectation) => findMismatch(this.#world, expected, this.#since) === null;
    for (const [step, isRecurrence] of this.#scheduler.takeDue(this.atMs, isMet))
      this.#runAction(step, isRecurrence);
    this.rejection = undefined;
  }

  #advanceTo(atMs: number): ExpectationCheckResult {
    if (atMs < this.atMs) return `the specified time has already passed (current time: ${this.atMs} ms)`;
    this.#advanceUntilMs(atMs, () => false);
    return null;
  }

  #advanceUntil(span: string, done: () => boolean): boolean {
    return this.#advanceUntilMs(this.#world.now + timeSpanToMs(span), done);
  }

  #advanceUntilMs(untilMs: number, done: () => boolean): boolean {
    const poll = () => {
      this.#startPendingComputers();
      this.#runDueSteps();
      this.#helpDesk.observe(this.#world);
      return done();
    };
    // A poll can schedule a step or a complaint, so the next stop is recalculated whenever it moves earlier.
    const nextStop = () =>
      Math.min(untilMs, this.#scheduler.nextAtMs, this.#helpDesk.nextReportAfter(this.atMs));
    let isDone = false;
    do {
      const stop = nextStop();
      const wasInterrupted = simulateUntil(this.#lab.stage, stop, () => {
        isDone = poll();
        return isDone || nextStop() < stop;
      });
      if (!wasInterrupted && this.atMs < stop) break;
    } while (!isDone && this.atMs < untilMs);
    return isDone;
  }

  #msUntil(clock: string): number {
    const now = (this.#world.startsAtMs + this.#world.now) % DAY_MS;
    return (timeOfDayToMs(clock) - now + DAY_MS) % DAY_MS || DAY_MS; // Always the next occurrence, never now.
  }
}

function checkCommandLineFailure(
  { exitCode, results }: ReturnType<ScenarioShell['run']>,
  code: string | number | undefined,
): ExpectationCheckResult {
  if (!isFailureExitCode(exitCode)) return 'the step was accepted';
  const rejections = results.flatMap((result) => (result.ok ? [] : [result]));
  const matches = code === exitCode || rejections.some((rejection) => matchesCode(rejection, code));
  return matches || code === undefined ? null : `the command failed with error ${exitCode}`;
}
