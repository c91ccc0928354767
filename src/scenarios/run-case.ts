import {
  type DomainEvent,
  deviceId,
  deviceStatus,
  nodeId,
  nodeState,
  type ReasonCode,
  type Verdict,
  type World,
} from '#domain';
import { runEvents } from '#domain/selectors';
import { timeOfDayMs } from '#levels';
import { codeOfReason, homeOf, isFailure, runLine } from '#prompt';
import { bareStage, passUntil } from '#session';
import { buildEvs } from './build-evs.ts';
import { buildGiven, type Lab } from './build-given.ts';
import { lossesNow, type Mismatch, mismatch, passed, type Since } from './expectations.ts';
import { named } from './given-words.ts';
import { Impossible, LabBuilder } from './lab-builder.ts';
import { Later } from './later.ts';
import { reasonText } from './reason-text.ts';
import type { Expectation, GivenEvs, ScenarioCase, Step } from './scenario-schema.ts';
import { spanMs } from './spans.ts';
import { commandsOf } from './step-commands.ts';

/** Details of the step at which a scenario failed. */
export interface StepFailure {
  /** The 1-based step number, or 0 if the initial state could not be built. */
  readonly step: number;
  /** The step as written in the file. */
  readonly wanted: unknown;
  /** A description of the actual result. */
  readonly was: string;
  /** The time since the start of the scenario. */
  readonly atMs: number;
  /** The last ten events. */
  readonly events: readonly CaseEvent[];
}

/** An event, timed relative to the start of the scenario. */
export interface CaseEvent {
  readonly atMs: number;
  readonly type: DomainEvent['type'];
  readonly data: Readonly<Record<string, string | number | boolean>>;
}

export interface CaseResult {
  readonly id: string;
  readonly cites: readonly string[];
  readonly failure: StepFailure | null;
  /** All events since the start of the scenario. */
  readonly trace: readonly CaseEvent[];
}

const lastEvents = 10;
const dayMs = 86_400_000;

/** Runs a scenario in a new lab, or in a copy of `built`, and stops at the first step that fails. */
export function runCase(scenario: ScenarioCase, built = buildGiven(scenario)): CaseResult {
  const { id, cites = [] } = scenario;
  if (!built.ok) {
    const failure = { step: 0, wanted: scenario.given, was: built.error, atMs: 0, events: [] };
    return { id, cites, failure, trace: [] };
  }
  const runner = new Runner({ ...built.value, stage: bareStage(built.value.stage.world()) });
  for (const [index, step] of scenario.steps.entries()) {
    const was = runner.take(step);
    if (was === null) continue;
    const trace = runner.trace();
    const events = trace.slice(-lastEvents);
    return { id, cites, failure: { step: index + 1, wanted: step, was, atMs: runner.atMs, events }, trace };
  }
  return { id, cites, failure: null, trace: runner.trace() };
}

/** Returns a function that runs one step in the lab and returns a failure description, or null on success. */
export function stepsIn(lab: Lab): (step: Step) => Mismatch {
  const runner = new Runner(lab);
  return (step) => runner.take(step);
}

/** Whether an expected code matches a rejection, either by reason name or by Windows error number. */
function isCodeOf(reason: ReasonCode, code: string | number | undefined): boolean {
  return code === undefined || code === reason || Number(code) === codeOfReason(reason);
}

/**
 * Whether a rejection only means that there is nothing to do. For example, the fault has already cleared, the
 * new group is already on its owner, or the cable is already unplugged.
 */
function isMoot(step: Step, verdict: Verdict): boolean {
  if (verdict.ok) return false;
  const { reason } = verdict;
  return (
    step.heal !== undefined ||
    reason === 'goexchange.idle' ||
    (step.uninstall !== undefined && reason === 'goexchange.notInstalled') ||
    (step.create !== undefined && reason === 'group.sameOwner') ||
    (step.fault !== undefined && reason === 'port.empty')
  );
}

class Runner {
  readonly #lab: Lab;
  readonly #lostAtStart: Since['lostAtStart'];
  #lastFault: number;
  #lastRequest: number;
  /** The number of events before the latest action step. */
  #eventsBefore = 0;
  readonly #toStart = new Set<string>();
  readonly #scheduler = new Later();

  constructor(lab: Lab) {
    this.#lab = lab;
    this.#lastFault = lab.stage.world().now;
    this.#lastRequest = this.#lastFault;
    this.#lostAtStart = lossesNow(lab.stage.world());
  }

  /** The time since the start of the scenario. */
  get atMs(): number {
    return this.#world.now;
  }

  trace(): readonly CaseEvent[] {
    return runEvents(this.#world.events).map(({ at, type, data }) => ({
      atMs: at,
      type,
      data: data as CaseEvent['data'],
    }));
  }

  /** Runs one step. Returns a failure description, or null on success. */
  take(step: Step): Mismatch {
    const { wait, at, clock, expect, within, never, always, refused, colleague, fault } = step;
    if (wait !== undefined) return this.#advanceTo(this.atMs + spanMs(wait));
    if (at !== undefined) return this.#advanceTo(spanMs(at));
    if (clock !== undefined) return this.#advanceTo(this.atMs + this.#msUntil(clock));
    if (expect !== undefined) return mismatch(this.#world, expect, this.#since);
    if (within !== undefined) return this.#within(within);
    if (always !== undefined) return this.#always(always);
    if (never !== undefined) return this.#never(never);
    if (refused !== undefined) return this.#expectRejection(refused);
    if (colleague !== undefined) this.#scheduler.plan(colleague.step, colleague, this.atMs);
    else if (fault?.in !== undefined || fault?.when !== undefined)
      this.#scheduler.plan({ fault: { ...fault, in: undefined, when: undefined } }, fault, this.atMs);
    else return this.#runAction(step);
    return null;
  }

  get #world() {
    return this.#lab.stage.world();
  }

  get #since(): Since {
    return {
      start: 0,
      lastFault: this.#lastFault,
      lastRequest: this.#lastRequest,
      lostAtStart: this.#lostAtStart,
    };
  }

  /** Also accepts a transient state that the previous step entered and left at the current time. */
  #within({ time, expect }: NonNullable<Step['within']>): Mismatch {
    const { events, now } = this.#world;
    const sinceEvent = now === this.#lastRequest ? this.#eventsBefore : events.length;
    const became = this.#advanceUntil(time, () => this.#checkStates(expect, sinceEvent).includes(null));
    return became ? null : mismatch(this.#world, expect, this.#since);
  }

  #always({ for: span, expect }: NonNullable<Step['always']>): Mismatch {
    const sinceEvent = this.#world.events.length;
    const broken = () => this.#checkStates(expect, sinceEvent).find((moment) => moment !== null) ?? null;
    this.#advanceUntil(span, () => broken() !== null);
    return broken();
  }

  #never({ for: span, expect }: NonNullable<Step['never']>): Mismatch {
    const sinceEvent = this.#world.events.length;
    const became = this.#advanceUntil(span, () => this.#checkStates(expect, sinceEvent).includes(null));
    return became ? 'the condition became true' : null;
  }

  /** Checks the current state and every state since event index `sinceEvent`. */
  #checkStates(expect: Expectation, sinceEvent: number): readonly Mismatch[] {
    return [mismatch(this.#world, expect, this.#since), ...passed(this.#world, expect, sinceEvent)];
  }

  #runAction(step: Step): Mismatch {
    this.#eventsBefore = this.#world.events.length;
    if (step.fault !== undefined) this.#lastFault = this.#world.now;
    if (step.fault?.flapping !== undefined) this.#scheduler.flap(step.fault, step.fault.flapping, this.atMs);
    if (step.heal !== undefined) this.#scheduler.stop(step.heal);
    this.#lastRequest = this.#world.now;
    const evs = named<GivenEvs>(step.create?.evs);
    if (evs !== undefined) return this.#createEvs(evs);
    if (step.run !== undefined) {
      const { exitCode } = typeLine(this.#lab, step.run);
      return isFailure(exitCode) ? `the command failed with error ${exitCode}` : null;
    }
    if (step.powerOn !== undefined && this.#isShuttingDown(step.powerOn)) {
      this.#toStart.add(step.powerOn);
      return null;
    }
    const { stage, plan } = this.#lab;
    for (const command of commandsOf(step, this.#world, plan)) {
      if (isMoot(step, stage.query(command))) continue;
      const verdict = stage.submit(command);
      if (!verdict.ok) return `the step was rejected: ${reasonText(verdict)}`;
    }
    return null;
  }

  /** Takes a few simulated seconds, because the network name and disk must come online first (E-29). */
  #createEvs(evs: GivenEvs): Mismatch {
    try {
      buildEvs(new LabBuilder(this.#lab.stage, this.#lab.plan), evs);
      return null;
    } catch (problem) {
      if (problem instanceof Impossible) return `the step was rejected: ${problem.message}`;
      throw problem;
    }
  }

  /** Runs the step on a copy of the lab, so that commands accepted before the rejection have no effect. */
  #expectRejection({ step, code }: NonNullable<Step['refused']>): Mismatch {
    const trial: Lab = { ...this.#lab, stage: bareStage(this.#world) };
    if (step.run !== undefined) return lineMustBeRefused(trial, step.run, code);
    const evs = named<GivenEvs>(step.create?.evs);
    if (evs !== undefined) return new Runner(trial).#createEvs(evs) === null ? 'the step was accepted' : null;
    const commands = commandsOf(step, this.#world, this.#lab.plan);
    if (commands.length === 0) return 'the step produced no commands';
    for (const command of commands) {
      if (isMoot(step, trial.stage.query(command))) continue;
      const verdict = trial.stage.submit(command);
      if (!verdict.ok)
        return isCodeOf(verdict.reason, code) ? null : `the step was rejected: ${reasonText(verdict)}`;
    }
    return 'the step was accepted';
  }

  #isShuttingDown(node: string): boolean {
    return deviceStatus(this.#world, deviceId(node)) === 'shuttingDown';
  }

  /** Starts computers whose `powerOn` step was deferred because they were still shutting down. */
  #startPendingComputers(): void {
    for (const node of this.#toStart) {
      if (this.#isShuttingDown(node)) continue;
      this.#toStart.delete(node);
      for (const command of commandsOf({ powerOn: node }, this.#world, this.#lab.plan))
        this.#lab.stage.submit(command);
    }
  }

  /** Runs the scheduled steps that are due. Rejections are ignored. */
  #runDueSteps(): void {
    const isSo = (expected: Expectation) => mismatch(this.#world, expected, this.#since) === null;
    for (const step of this.#scheduler.take(this.atMs, isSo)) this.#runAction(step);
  }

  #advanceTo(atMs: number): Mismatch {
    if (atMs < this.atMs) return `the specified time has already passed (current time: ${this.atMs} ms)`;
    this.#advanceUntilMs(atMs, () => false);
    return null;
  }

  #advanceUntil(span: string, done: () => boolean): boolean {
    return this.#advanceUntilMs(this.#world.now + spanMs(span), done);
  }

  #advanceUntilMs(untilMs: number, done: () => boolean): boolean {
    const look = () => {
      this.#startPendingComputers();
      this.#runDueSteps();
      return done();
    };
    for (let next = this.#scheduler.nextAtMs; next < untilMs; next = this.#scheduler.nextAtMs) {
      if (passUntil(this.#lab.stage, next, look)) return true;
      if (this.atMs < next) return false;
    }
    return passUntil(this.#lab.stage, untilMs, look);
  }

  #msUntil(clock: string): number {
    const now = (this.#world.startsAtMs + this.#world.now) % dayMs;
    return (timeOfDayMs(clock) - now + dayMs) % dayMs || dayMs; // Always the next occurrence, never now.
  }
}

/** Runs a command line on the specified node, or on the first node that is Up, and submits its commands. */
function typeLine(
  { stage, plan }: Lab,
  given: NonNullable<Step['run']>,
): { exitCode: number; verdicts: readonly Verdict[] } {
  const { line, on = firstUp(stage.world(), plan.nodes) } =
    typeof given === 'string' ? { line: given } : given;
  const run = runLine(stage.world(), homeOf(on), line);
  const verdicts = run.commands.map((command) => stage.submit(command));
  return { exitCode: run.outcome(verdicts, stage.world()).exitCode, verdicts };
}

function firstUp(world: World, nodes: readonly string[]): string {
  return nodes.find((name) => nodeState(world, nodeId(name)) === 'Up') ?? nodes[0] ?? '';
}

function lineMustBeRefused(
  lab: Lab,
  line: NonNullable<Step['run']>,
  code: string | number | undefined,
): Mismatch {
  const { exitCode, verdicts } = typeLine(lab, line);
  if (!isFailure(exitCode)) return 'the step was accepted';
  const reasons = verdicts.flatMap((verdict) => (verdict.ok ? [] : [verdict.reason]));
  const fits = code === exitCode || reasons.some((reason) => isCodeOf(reason, code));
  return fits || code === undefined ? null : `the command failed with error ${exitCode}`;
}
