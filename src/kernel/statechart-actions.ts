import type { AnyStateMachine } from 'xstate';
import { invariant } from './assert.ts';
import { isRecord } from './is-record.ts';

/** A side effect that a transition requests. The host applies effects in order. */
export type StatechartEffect =
  | { readonly kind: 'action'; readonly type: string; readonly params: Readonly<Record<string, unknown>> }
  | {
      readonly kind: 'startTimer';
      readonly timerId: string;
      readonly delayName: string;
      readonly eventType: string;
    }
  | { readonly kind: 'cancelTimer'; readonly timerId: string };

/** Mutable state during a statechart step. Each action sees the context changes made by earlier actions. */
export interface MutableStepState {
  context: Readonly<Record<string, unknown>>;
  readonly event: { readonly type: string };
  readonly effects: StatechartEffect[];
}

/** An executable action that updates the context or appends an effect. */
export type CompiledAction = (step: MutableStepState) => void;

export type CompiledGuard = (step: MutableStepState) => boolean;

type Callback = (args: Pick<MutableStepState, 'context' | 'event'>, params?: unknown) => unknown;

/** A built-in XState action, which is a function that exposes its configuration as properties. */
interface BuiltInAction {
  readonly type: string;
  readonly assignment?: unknown;
  readonly sendId?: unknown;
  readonly id?: unknown;
  readonly delay?: unknown;
  readonly event?: { readonly type: string };
}

const isCallback = (value: unknown): value is Callback => typeof value === 'function';
const isBuiltInAction = (value: unknown): value is BuiltInAction =>
  typeof value === 'function' && 'resolve' in value;

/**
 * An action or guard resolved from a name, a name with parameters, or an inline function. `made` is its
 * implementation.
 */
interface ResolvedReference {
  readonly type: string;
  readonly params: unknown;
  readonly made: unknown;
}

function resolveReference(entry: unknown, table: Readonly<Record<string, unknown>>): ResolvedReference {
  if (typeof entry === 'function')
    return { type: entry.name || '(anonymous)', params: undefined, made: entry };
  const { type, params } = isRecord(entry) ? entry : { type: entry, params: undefined };
  invariant(typeof type === 'string', `${String(type)} is not a valid action or guard name`);
  return { type, params, made: table[type] };
}

const resolveParams = (params: unknown, { context, event }: MutableStepState): unknown =>
  isCallback(params) ? params({ context, event }) : params;

/** Compiles an entry, exit or transition action. */
export function compileAction(machine: AnyStateMachine, action: unknown): CompiledAction {
  const { type, params, made: implementation } = resolveReference(action, machine.implementations.actions);
  if (isBuiltInAction(implementation)) return compileBuiltInAction(machine, implementation, params);
  if (!isCallback(params)) {
    const effect = { kind: 'action', type, params: isRecord(params) ? params : {} } as const;
    return ({ effects }) => effects.push(effect);
  }
  return (step) => {
    const found = resolveParams(params, step);
    step.effects.push({ kind: 'action', type, params: isRecord(found) ? found : {} });
  };
}

function compileBuiltInAction(
  machine: AnyStateMachine,
  action: BuiltInAction,
  params: unknown,
): CompiledAction {
  if (action.type === 'xstate.assign') return compileAssignment(action.assignment, params);
  if (action.type === 'xstate.cancel') {
    const effect = { kind: 'cancelTimer', timerId: String(action.sendId) } as const;
    return ({ effects }) => effects.push(effect);
  }
  const { delay, event, id } = action;
  const isTimer = action.type === 'xstate.raise' && typeof delay === 'string' && event !== undefined;
  invariant(
    isTimer,
    `machine ${machine.id} uses ${action.type}, but only assign, cancel and named delays are supported`,
  );
  invariant(delay in machine.implementations.delays, `machine ${machine.id} does not declare ${delay}`);
  const effect = {
    kind: 'startTimer',
    timerId: String(id),
    delayName: delay,
    eventType: event.type,
  } as const;
  return ({ effects }) => effects.push(effect);
}

function compileAssignment(assignment: unknown, params: unknown): CompiledAction {
  return (step) => {
    const { context, event } = step;
    const resolvedParams = resolveParams(params, step);
    const evaluate = (value: unknown) =>
      isCallback(value) ? value({ context, event }, resolvedParams) : value;
    const fields = isCallback(assignment)
      ? assignment({ context, event }, resolvedParams)
      : Object.fromEntries(Object.entries(assignment ?? {}).map(([key, value]) => [key, evaluate(value)]));
    step.context = Object.assign({}, context, fields);
  };
}

/** Compiles a transition guard. Returns null if the transition is unconditional. */
export function compileGuard(machine: AnyStateMachine, guard: unknown): CompiledGuard | null {
  if (guard === undefined) return null;
  const { type, params, made: implementation } = resolveReference(guard, machine.implementations.guards);
  invariant(
    isCallback(implementation) && !('check' in implementation),
    `machine ${machine.id} has no plain guard ${type}`,
  );
  return (step) => Boolean(implementation(step, resolveParams(params, step)));
}
