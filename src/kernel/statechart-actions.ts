import type { AnyStateMachine } from 'xstate';
import { invariant } from './assert.ts';

/** A side effect that a transition requests. The host applies effects in order. */
export type ChartEffect =
  | { readonly kind: 'action'; readonly type: string; readonly params: Readonly<Record<string, unknown>> }
  | {
      readonly kind: 'startTimer';
      readonly timerId: string;
      readonly delayName: string;
      readonly eventType: string;
    }
  | { readonly kind: 'cancelTimer'; readonly timerId: string };

/** Mutable state during a statechart step. Each action sees the context changes made by earlier actions. */
export interface Moment {
  context: Readonly<Record<string, unknown>>;
  readonly event: { readonly type: string };
  readonly effects: ChartEffect[];
}

/** An executable action that updates the context or appends an effect. */
export type Deed = (moment: Moment) => void;

export type Guard = (moment: Moment) => boolean;

type Callback = (args: Pick<Moment, 'context' | 'event'>, params?: unknown) => unknown;

/** A built-in XState action, which is a function that exposes its configuration as properties. */
interface OwnAction {
  readonly type: string;
  readonly assignment?: unknown;
  readonly sendId?: unknown;
  readonly id?: unknown;
  readonly delay?: unknown;
  readonly event?: { readonly type: string };
}

const isCallback = (value: unknown): value is Callback => typeof value === 'function';
const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;
const isOwnAction = (value: unknown): value is OwnAction => typeof value === 'function' && 'resolve' in value;

/**
 * An action or guard resolved from a name, a name with parameters, or an inline function. `made` is its
 * implementation.
 */
interface Named {
  readonly type: string;
  readonly params: unknown;
  readonly made: unknown;
}

function named(entry: unknown, table: Readonly<Record<string, unknown>>): Named {
  if (typeof entry === 'function')
    return { type: entry.name || '(anonymous)', params: undefined, made: entry };
  const { type, params } = isRecord(entry) ? entry : { type: entry, params: undefined };
  invariant(typeof type === 'string', `${String(type)} is not a valid action or guard name`);
  return { type, params, made: table[type] };
}

const resolved = (params: unknown, { context, event }: Moment): unknown =>
  isCallback(params) ? params({ context, event }) : params;

/** Compiles an entry, exit or transition action. */
export function deedOf(machine: AnyStateMachine, action: unknown): Deed {
  const { type, params, made } = named(action, machine.implementations.actions);
  if (isOwnAction(made)) return ownDeedOf(machine, made, params);
  if (!isCallback(params)) {
    const effect = { kind: 'action', type, params: isRecord(params) ? params : {} } as const;
    return ({ effects }) => effects.push(effect);
  }
  return (moment) => {
    const found = resolved(params, moment);
    moment.effects.push({ kind: 'action', type, params: isRecord(found) ? found : {} });
  };
}

function ownDeedOf(machine: AnyStateMachine, action: OwnAction, params: unknown): Deed {
  if (action.type === 'xstate.assign') return assigning(action.assignment, params);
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

function assigning(assignment: unknown, params: unknown): Deed {
  return (moment) => {
    const { context, event } = moment;
    const own = resolved(params, moment);
    const given = (value: unknown) => (isCallback(value) ? value({ context, event }, own) : value);
    const fields = isCallback(assignment)
      ? assignment({ context, event }, own)
      : Object.fromEntries(Object.entries(assignment ?? {}).map(([key, value]) => [key, given(value)]));
    moment.context = Object.assign({}, context, fields);
  };
}

/** Compiles a transition guard. Returns null if the transition is unconditional. */
export function guardOf(machine: AnyStateMachine, guard: unknown): Guard | null {
  if (guard === undefined) return null;
  const { type, params, made } = named(guard, machine.implementations.guards);
  invariant(isCallback(made) && !('check' in made), `machine ${machine.id} has no plain guard ${type}`);
  return (moment) => Boolean(made(moment, resolved(params, moment)));
}
