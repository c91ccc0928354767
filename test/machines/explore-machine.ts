import { isDeepStrictEqual } from 'node:util';
import {
  type AnyMachineSnapshot,
  type AnyStateMachine,
  getInitialMicrosteps,
  getMicrosteps,
  getNextTransitions,
  type StateValue,
} from 'xstate';
import { getAdjacencyMap } from 'xstate/graph';
import { type ChartState, type ChartStepResult, startChart, stepChart } from '#kernel';
import { MARKER_ACTION, type MarkedMachine, markTransitions } from './mark-transitions.ts';
import { startWithXState, stepWithXState } from './xstate-host.ts';

/** The possible values of every fact and event field that a machine receives. All combinations are tested. */
export interface EventDomain {
  readonly facts: Readonly<Record<string, readonly unknown[]>>;
  /** Event fields other than the facts, keyed by event type. */
  readonly fields?: Readonly<Record<string, Readonly<Record<string, readonly unknown[]>>>>;
  /** The inputs to start the machine with. By default, it is started once with no input. */
  readonly inputs?: readonly unknown[];
}

/**
 * The result of exploring a machine. A correct machine has no unreached states or transitions and no
 * `faults`.
 */
export interface ExplorationResult {
  readonly states: number;
  readonly steps: number;
  readonly unreachedLeaves: readonly string[];
  readonly unreachedTransitions: readonly string[];
  /**
   * Contexts that are not plain JSON, and steps for which the engine's transition table disagrees with
   * XState.
   */
  readonly faults: readonly string[];
  /** The names of the actions that the machine's host must implement. */
  readonly actions: readonly string[];
}

interface Coverage {
  readonly leaves: Set<string>;
  readonly transitions: Set<string>;
  readonly actions: Set<string>;
  readonly faults: Set<string>;
}

/** Exceeding this many steps indicates that a context is growing without bound. */
const STEP_LIMIT = 200_000;

type Event = { readonly type: string };

/** Visits every state that the events in `domain` can reach. Errors thrown by the machine propagate. */
export function exploreMachine(machine: AnyStateMachine, domain: EventDomain): ExplorationResult {
  const marked = markTransitions(machine);
  const coverage: Coverage = {
    leaves: new Set(),
    transitions: new Set(),
    actions: new Set(),
    faults: new Set(),
  };
  let states = 0;
  let steps = 0;
  for (const input of domain.inputs ?? [undefined]) {
    for (const step of getInitialMicrosteps(marked.machine, input as never)) recordMicrostep(step, coverage);
    compare('initial step', startChart(machine, input), startWithXState(machine, input), coverage);
    const map = getAdjacencyMap(marked.machine, {
      input,
      events: (state: AnyMachineSnapshot) => listPossibleEvents(marked.machine, state, domain),
      serializeState: ({ value, context }: AnyMachineSnapshot) => JSON.stringify([value, context]),
      serializeEvent: (event: Event) => JSON.stringify(event),
      limit: STEP_LIMIT,
    } as never);
    for (const { state, transitions } of Object.values(map)) {
      states++;
      checkContext(state, coverage);
      for (const { event } of Object.values<{ event: Event }>(transitions)) {
        steps++;
        checkStep(marked, machine, state, event, coverage);
      }
    }
  }
  return {
    states,
    steps,
    unreachedLeaves: marked.leaves.filter((leaf) => !coverage.leaves.has(leaf)),
    unreachedTransitions: marked.transitions.filter((name) => !coverage.transitions.has(name)),
    faults: [...coverage.faults].sort(),
    actions: [...coverage.actions].sort(),
  };
}

/**
 * Lists the events to test in this state. Unhandled events get empty facts, because the facts are never read.
 * Timer events are included only while their timer is running.
 */
function listPossibleEvents(
  machine: AnyStateMachine,
  state: AnyMachineSnapshot,
  { facts, fields = {} }: EventDomain,
): readonly Event[] {
  const handled = new Set(getNextTransitions(state).map(({ eventType }) => String(eventType)));
  const types = machine.events
    .map(String)
    .filter((type) => handled.has(type) || !type.startsWith('xstate.after.'));
  return types.flatMap((type) =>
    combinations(fields[type] ?? {}).flatMap((own) => {
      const event = { type, ...own };
      return handled.has(type) ? expandEventFacts(machine, state, event, facts) : [{ ...event, facts: {} }];
    }),
  );
}

/**
 * Returns one copy of the event for each execution path from this state. Which facts the machine reads
 * depends on the values that it has already read, so branching on each fact as it is read covers every path.
 */
function expandEventFacts(
  machine: AnyStateMachine,
  state: AnyMachineSnapshot,
  event: Event,
  domain: EventDomain['facts'],
  seen: Readonly<Record<string, unknown>> = {},
): readonly Event[] {
  const unseen: string[] = [];
  const facts = new Proxy<Record<string, unknown>>(
    { ...seen },
    {
      get(_target, name: string) {
        if (name in seen) return seen[name];
        if (!unseen.includes(name)) unseen.push(name);
        return domain[name]?.[0];
      },
    },
  );
  getMicrosteps(machine, state, { ...event, facts } as Event);
  const [next] = unseen.filter((name) => domain[name] !== undefined);
  if (next === undefined) return [{ ...event, facts: seen } as Event];
  return (domain[next] ?? []).flatMap((value) =>
    expandEventFacts(machine, state, event, domain, { ...seen, [next]: value }),
  );
}

function checkStep(
  marked: MarkedMachine,
  machine: AnyStateMachine,
  state: AnyMachineSnapshot,
  event: Event,
  coverage: Coverage,
): void {
  for (const step of getMicrosteps(marked.machine, state, event)) recordMicrostep(step, coverage);
  const chart: ChartState = { machine: machine.id, value: state.value, context: state.context };
  const place = `${event.type} in ${JSON.stringify(state.value)}`;
  compare(place, stepChart(machine, chart, event), stepWithXState(machine, chart, event), coverage);
}

/**
 * Records a mismatch unless both steps have the same state, context, actions, parameters and timers, in the
 * same order.
 */
function compare(place: string, own: ChartStepResult, expected: ChartStepResult, coverage: Coverage): void {
  if (isDeepStrictEqual(own, expected)) return;
  coverage.faults.add(
    `${place}: the engine returned ${JSON.stringify(own)}, XState ${JSON.stringify(expected)}`,
  );
}

type Microstep = readonly [
  AnyMachineSnapshot,
  readonly { readonly type: string; readonly params?: unknown }[],
];

function recordMicrostep([state, actions]: Microstep, coverage: Coverage): void {
  for (const leaf of leavesOf(state.value)) coverage.leaves.add(leaf);
  for (const { type, params } of actions) {
    if (type === MARKER_ACTION) coverage.transitions.add((params as { transition: string }).transition);
    else if (!type.startsWith('xstate.')) coverage.actions.add(type);
  }
}

function checkContext({ value, context }: AnyMachineSnapshot, coverage: Coverage): void {
  if (!isPlainJson(context))
    coverage.faults.add(`context in ${JSON.stringify(value)} is not plain JSON: ${Object.keys(context)}`);
}

/**
 * Whether the value is plain JSON. Non-finite numbers, undefined fields, functions and class instances are
 * not.
 */
function isPlainJson(value: unknown): boolean {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return true;
  if (typeof value === 'number') return Number.isFinite(value);
  if (typeof value !== 'object') return false;
  if (Array.isArray(value)) return value.every(isPlainJson);
  return Object.getPrototypeOf(value) === Object.prototype && Object.values(value).every(isPlainJson);
}

function leavesOf(value: StateValue | undefined, path = ''): readonly string[] {
  const under = (name: string): string => (path === '' ? name : `${path}.${name}`);
  if (value === undefined) return [path];
  if (typeof value === 'string') return [under(value)];
  return Object.entries(value).flatMap(([name, inner]) => leavesOf(inner, under(name)));
}

/** Returns the Cartesian product of the table's values. */
function combinations(
  table: Readonly<Record<string, readonly unknown[]>>,
): readonly Record<string, unknown>[] {
  let all: readonly Record<string, unknown>[] = [{}];
  for (const [name, values] of Object.entries(table))
    all = all.flatMap((one) => values.map((value) => ({ ...one, [name]: value })));
  return all;
}
