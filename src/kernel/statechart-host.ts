import type { AnyStateMachine, StateValue } from 'xstate';
import { invariant } from './assert.ts';
import type { ChartEffect, Moment } from './statechart-actions.ts';
import { type ChartTable, type Course, compileTable, type Leaf } from './statechart-table.ts';

/** The whole state of one statechart: plain JSON. Its timers stand in the queue. */
export interface ChartState {
  readonly machine: string;
  readonly value: StateValue;
  readonly context: Readonly<Record<string, unknown>>;
}

/** A chart after a step, with its effects. `changed` is false when the machine did not take the event. */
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
  /** Whether the chart has been in another state or had another context, even if it is back. */
  changed: boolean;
}

/** Takes the first course whose guard holds. False when there is none, or when it led nowhere. */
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

/** The whole step: one course for the event, then those that need none. */
function finish(machine: string, run: Run, courses: readonly Course[]): ChartStep {
  take(run, courses);
  while (take(run, run.leaf.always));
  const { leaf, context, effects, changed } = run;
  return { state: { machine, value: leaf.value, context }, effects, changed };
}

/** Starts a chart. `input` becomes the machine's context through its own factory. */
export function startChart(machine: AnyStateMachine, input?: unknown): ChartStep {
  const { start } = tableOf(machine);
  const given: unknown = machine.config.context;
  const context = typeof given === 'function' ? given({ input }) : (given ?? {});
  const event = { type: 'xstate.init', input };
  return finish(machine.id, { leaf: start.to, context, event, effects: [], changed: true }, [start]);
}

/** Delivers one event to a chart. Pure: the same state and event give the same step. */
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

/** The state value as one dotted path, for example `moving.takingOffline`. */
export function pathOf(value: StateValue): string {
  if (typeof value === 'string') return value;
  const [key] = Object.keys(value);
  if (key === undefined) return '';
  const inner = value[key];
  return inner === undefined ? key : `${key}.${pathOf(inner)}`;
}
