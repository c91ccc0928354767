import type { AnyStateMachine, StateValue } from 'xstate';
import { invariant } from './assert.ts';
import type { MutableStepState, StatechartEffect } from './statechart-actions.ts';
import {
  type CompiledTransition,
  compileTransitionTable,
  type LeafState,
  type TransitionTable,
} from './statechart-table.ts';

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
export interface ChartStepResult {
  readonly state: ChartState;
  readonly effects: readonly StatechartEffect[];
  readonly changed: boolean;
}

const tables = new WeakMap<AnyStateMachine, TransitionTable>();

function getTransitionTable(machine: AnyStateMachine): TransitionTable {
  const cached = tables.get(machine);
  if (cached !== undefined) return cached;
  const table = compileTransitionTable(machine);
  tables.set(machine, table);
  return table;
}

interface ActiveStep extends MutableStepState {
  leaf: LeafState;
  /** Whether the state or context changed at any point in the step, even if it later changed back. */
  changed: boolean;
}

/** Takes the first enabled transition. Returns whether the state or context changed. */
function takeTransition(run: ActiveStep, transitions: readonly CompiledTransition[]): boolean {
  const transition = transitions.find(({ guard }) => guard === null || guard(run));
  if (transition === undefined) return false;
  const { leaf, context } = run;
  for (const action of transition.actions) action(run);
  run.leaf = transition.to;
  const moved = run.leaf !== leaf || run.context !== context;
  run.changed ||= moved;
  return moved;
}

/** Takes one transition for the event, then eventless transitions until the statechart is stable. */
function runToCompletion(
  machine: string,
  run: ActiveStep,
  transitions: readonly CompiledTransition[],
): ChartStepResult {
  takeTransition(run, transitions);
  while (takeTransition(run, run.leaf.always));
  const { leaf, context, effects, changed } = run;
  return { state: { machine, value: leaf.value, context }, effects, changed };
}

/** Starts a statechart, passing `input` to the machine's context factory. */
export function startChart(machine: AnyStateMachine, input?: unknown): ChartStepResult {
  const { start } = getTransitionTable(machine);
  const contextConfig: unknown = machine.config.context;
  const context = typeof contextConfig === 'function' ? contextConfig({ input }) : (contextConfig ?? {});
  const event = { type: 'xstate.init', input };
  return runToCompletion(machine.id, { leaf: start.to, context, event, effects: [], changed: true }, [start]);
}

/** Delivers an event to a statechart. This function is pure. */
export function stepChart(
  machine: AnyStateMachine,
  state: ChartState,
  event: { readonly type: string },
): ChartStepResult {
  const leaf = getTransitionTable(machine).leaves.get(toStatePath(state.value));
  invariant(leaf !== undefined, `machine ${machine.id} has no state ${JSON.stringify(state.value)}`);
  const run: ActiveStep = { leaf, context: state.context, event, effects: [], changed: false };
  return runToCompletion(state.machine, run, leaf.on.get(event.type) ?? []);
}

/** The paths of nested state values, which are immutable and shared by all instances of a machine. */
const paths = new WeakMap<object, string>();

/** Converts a state value to a dotted path, such as `moving.takingOffline`. */
export function toStatePath(value: StateValue): string {
  if (typeof value === 'string') return value;
  const cached = paths.get(value);
  if (cached !== undefined) return cached;
  const [key = '', inner] = Object.entries(value)[0] ?? [];
  const path = inner === undefined ? key : `${key}.${toStatePath(inner)}`;
  paths.set(value, path);
  return path;
}
