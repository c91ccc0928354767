import { type AnyStateMachine, initialTransition, type StateValue, transition } from 'xstate';
import type { ChartState, ChartStepResult, StatechartEffect } from '#kernel';

interface XStateAction {
  readonly type: string;
  readonly params?: unknown;
}

/** Runs one step in XState, the reference implementation for the engine's transition table. */
export function stepWithXState(
  machine: AnyStateMachine,
  state: ChartState,
  event: { type: string },
): ChartStepResult {
  const before = machine.resolveState({ value: state.value, context: state.context });
  const [next, actions] = transition(machine, before, event);
  return stepOf(state.machine, next, actions, next !== before);
}

/** Starts a statechart in XState. */
export function startWithXState(machine: AnyStateMachine, input?: unknown): ChartStepResult {
  const [next, actions] = initialTransition(machine, input);
  if (next.status === 'error') throw next.error;
  return stepOf(machine.id, next, actions, true);
}

function stepOf(
  machine: string,
  { value, context }: { readonly value: StateValue; readonly context: ChartState['context'] },
  actions: readonly XStateAction[],
  changed: boolean,
): ChartStepResult {
  return { state: { machine, value, context }, effects: actions.map(effectOf), changed };
}

function effectOf({ type, params = {} }: XStateAction): StatechartEffect {
  const { id, event, sendId } = params as {
    readonly id?: string;
    readonly event?: { readonly type: string };
    readonly sendId?: string;
  };
  if (type === 'xstate.cancel') return { kind: 'cancelTimer', timerId: String(sendId) };
  if (type !== 'xstate.raise') return { kind: 'action', type, params: params as Record<string, unknown> };
  // XState names a timer `xstate.after.<delay>.<state>`.
  const delayName = String(id?.split('.')[2]);
  return { kind: 'startTimer', timerId: String(id), delayName, eventType: String(event?.type) };
}
