import type { Expectation } from './expectations.ts';
import { timeSpanToMs } from './fields.ts';
import type { ScenarioStep } from './scenario-schema.ts';
import type { ScenarioFault } from './subjects/faults.ts';

/** Triggers a step after a delay or as soon as a condition is met. */
interface Trigger {
  readonly in?: string | undefined;
  readonly when?: Expectation | undefined;
}

interface ScheduledStep {
  readonly step: ScenarioStep;
  readonly atMs: number | null;
  readonly when: Expectation | null;
  /** The alternating failed and healthy durations of an intermittent fault. */
  readonly flapping: Flapping | null;
}

type Flapping = NonNullable<NonNullable<ScenarioStep['fault']>['flapping']>;

/** Schedules steps that run in the background while a scenario continues. */
export class StepScheduler {
  #waiting: readonly ScheduledStep[] = [];

  /** The time of the next timed step, or infinity if there is none. */
  get nextAtMs(): number {
    return Math.min(...this.#waiting.flatMap(({ atMs }) => atMs ?? []), Number.POSITIVE_INFINITY);
  }

  fork(): StepScheduler {
    const copy = new StepScheduler();
    copy.#waiting = this.#waiting;
    return copy;
  }

  schedule(step: ScenarioStep, trigger: Trigger, nowMs: number): void {
    const atMs = trigger.when === undefined ? nowMs + timeSpanToMs(trigger.in ?? '0s') : null;
    this.#add({ step, atMs, when: trigger.when ?? null, flapping: null });
  }

  /** Makes an injected fault clear and recur until it is repaired. */
  startFlapping(fault: ScenarioFault, flapping: Flapping, nowMs: number): void {
    this.#add({ step: { heal: fault }, atMs: nowMs + timeSpanToMs(flapping.bad), when: null, flapping });
  }

  /** Stops an intermittent fault from recurring. */
  stopFlapping(fault: ScenarioFault): void {
    const name = faultKey(fault);
    this.#waiting = this.#waiting.filter(
      ({ flapping, step }) => flapping === null || faultKey(step.heal ?? step.fault) !== name,
    );
  }

  /**
   * Removes and yields the steps that are due. The recurrence of an intermittent fault is scheduled only after
   * the caller has run its `heal` step, because that step would otherwise cancel it.
   */
  *takeDue(
    nowMs: number,
    isMet: (expected: Expectation) => boolean,
  ): Generator<readonly [step: ScenarioStep, isRecurrence: boolean]> {
    const ready = this.#waiting.filter(({ atMs, when }) =>
      when === null ? (atMs ?? 0) <= nowMs : isMet(when),
    );
    this.#waiting = this.#waiting.filter((entry) => !ready.includes(entry));
    for (const { step, flapping } of ready) {
      yield [step, flapping !== null];
      if (flapping === null || step.heal === undefined) continue;
      const atMs = nowMs + timeSpanToMs(flapping.good);
      this.#add({ step: { fault: { ...step.heal, flapping } }, atMs, when: null, flapping });
    }
  }

  #add(entry: ScheduledStep): void {
    this.#waiting = [...this.#waiting, entry];
  }
}

const faultKey = (fault: ScenarioFault | undefined): string =>
  [fault?.kind, fault?.node, fault?.network, fault?.resource, fault?.evs].join(' ');
