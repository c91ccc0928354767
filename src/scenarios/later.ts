import type { ScenarioFault } from './fault-words.ts';
import type { Expectation, Step } from './scenario-schema.ts';
import { spanMs } from './spans.ts';

/** Triggers a step after a delay or as soon as a condition is met. */
interface Moment {
  readonly in?: string | undefined;
  readonly when?: Expectation | undefined;
}

interface Waiting {
  readonly step: Step;
  readonly atMs: number | null;
  readonly when: Expectation | null;
  /** The alternating failed and healthy durations of an intermittent fault. */
  readonly flapping: Flapping | null;
}

type Flapping = NonNullable<NonNullable<Step['fault']>['flapping']>;

/** Schedules steps that run in the background while a scenario continues. */
export class Later {
  #waiting: readonly Waiting[] = [];

  /** The time of the next timed step, or infinity if there is none. */
  get nextAtMs(): number {
    return Math.min(...this.#waiting.flatMap(({ atMs }) => atMs ?? []), Number.POSITIVE_INFINITY);
  }

  plan(step: Step, moment: Moment, nowMs: number): void {
    const atMs = moment.when === undefined ? nowMs + spanMs(moment.in ?? '0s') : null;
    this.#add({ step, atMs, when: moment.when ?? null, flapping: null });
  }

  /** Makes an injected fault clear and recur until it is repaired. */
  flap(fault: ScenarioFault, flapping: Flapping, nowMs: number): void {
    this.#add({ step: { heal: fault }, atMs: nowMs + spanMs(flapping.bad), when: null, flapping });
  }

  /** Stops an intermittent fault from recurring. */
  stop(fault: ScenarioFault): void {
    const name = nameOf(fault);
    this.#waiting = this.#waiting.filter(
      ({ flapping, step }) => flapping === null || nameOf(step.heal ?? step.fault) !== name,
    );
  }

  /** Removes and returns the steps that are due, and schedules the next phase of any intermittent fault. */
  take(nowMs: number, isSo: (expected: Expectation) => boolean): readonly Step[] {
    const ready = this.#waiting.filter(({ atMs, when }) =>
      when === null ? (atMs ?? 0) <= nowMs : isSo(when),
    );
    if (ready.length === 0) return [];
    this.#waiting = this.#waiting.filter((one) => !ready.includes(one));
    for (const one of ready) if (one.flapping !== null) this.#add(nextTurn(one, one.flapping, nowMs));
    return ready.map(({ step }) => step);
  }

  #add(one: Waiting): void {
    this.#waiting = [...this.#waiting, one];
  }
}

function nextTurn({ step }: Waiting, flapping: Flapping, nowMs: number): Waiting {
  const { heal, fault } = step;
  const isGone = heal !== undefined;
  return {
    step: isGone ? { fault: heal } : { heal: fault },
    atMs: nowMs + spanMs(isGone ? flapping.good : flapping.bad),
    when: null,
    flapping,
  };
}

const nameOf = (fault: ScenarioFault | undefined): string =>
  [fault?.kind, fault?.node, fault?.network, fault?.resource, fault?.evs].join(' ');
