import type { AnyStateMachine, StateValue } from 'xstate';
import { invariant } from './assert.ts';
import type { ChartEffect, Moment } from './statechart-actions.ts';
import { type ChartTable, type Course, compileTable, type Leaf } from './statechart-table.ts';

/** A statechart's state as plain JSON. Its timers are stored separately, in the event queue. */
export interface ChartState {
  readonly machine: string;
  readonly value: StateValue;
  readonly context: Readonly<Record<string, unknown>>;
}

/**
 * The result of a statechart step. `changed` is false if the event affected neither the state nor the
 * context.
 */
export interface ChartStep {
  readonly state: ChartState;
  readonly effects: readonly ChartEffect[];
  readonly changed: boolean;
}

const tables = new WeakMap<AnyStateMachine, ChartTable>();

function tableOf(machine: AnyStateMachine): ChartTable {
  const known = tables.get(machine);
  if (known !== undefined) return known;
  const table = compileTable(machine);
  tables.set(machine, table);
  return table;
}

interface Run extends Moment {
  leaf: Leaf;
  /** Whether the state or context changed at any point in the step, even if it later changed back. */
  changed: boolean;
}

/** Takes the first enabled transition. Returns whether the state or context changed. */
function take(run: Run, courses: readonly Course[]): boolean {
  const course = courses.find(({ guard }) => guard === null || guard(run));
  if (course === undefined) return false;
  const { leaf, context } = run;
  for (const deed of course.deeds) deed(run);
  run.leaf = course.to;
  const moved = run.leaf !== leaf || run.context !== context;
  run.changed ||= moved;
  return moved;
}

/** Takes one transition for the event, then eventless transitions until the statechart is stable. */
function finish(machine: string, run: Run, courses: readonly Course[]): ChartStep {
  take(run, courses);
  while (take(run, run.leaf.always));
  const { leaf, context, effects, changed } = run;
  return { state: { machine, value: leaf.value, context }, effects, changed };
}

/** Starts a statechart, passing `input` to the machine's context factory. */
export function startChart(machine: AnyStateMachine, input?: unknown): ChartStep {
  const { start } = tableOf(machine);
  const given: unknown = machine.config.context;
  const context = typeof given === 'function' ? given({ input }) : (given ?? {});
  const event = { type: 'xstate.init', input };
  return finish(machine.id, { leaf: start.to, context, event, effects: [], changed: true }, [start]);
}

/** Delivers an event to a statechart. This function is pure. */
export function stepChart(
  machine: AnyStateMachine,
  state: ChartState,
  event: { readonly type: string },
): ChartStep {
  const leaf = tableOf(machine).leaves.get(pathOf(state.value));
  invariant(leaf !== undefined, `machine ${machine.id} has no state ${JSON.stringify(state.value)}`);
  const run: Run = { leaf, context: state.context, event, effects: [], changed: false };
  return finish(state.machine, run, leaf.on.get(event.type) ?? []);
}

/** Converts a state value to a dotted path, such as `moving.takingOffline`. */
export function pathOf(value: StateValue): string {
  if (typeof value === 'string') return value;
  const [key] = Object.keys(value);
  if (key === undefined) return '';
  const inner = value[key];
  return inner === undefined ? key : `${key}.${pathOf(inner)}`;
}
