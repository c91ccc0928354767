import { type AnyStateMachine, createMachine } from 'xstate';

/** The configuration of a state or transition. */
type Config = Record<string, unknown>;

/**
 * The action that is prepended to every transition of a marked machine. Its `transition` parameter identifies
 * the transition.
 */
export const MARKER_ACTION = 'markTransition';

/**
 * An instrumented copy of a machine that reports each transition taken, plus lists of its transitions and
 * leaf states.
 */
export interface MarkedMachine {
  readonly machine: AnyStateMachine;
  /** Transition names, such as `paused on RESUME #1`. */
  readonly transitions: readonly string[];
  /** The dotted paths of all leaf states. */
  readonly leaves: readonly string[];
}

/** Adds a marker action to every declared transition so that coverage can be measured. */
export function markTransitions(machine: AnyStateMachine): MarkedMachine {
  const transitions: string[] = [];
  const leaves: string[] = [];
  const config = markState(machine.config as Config, [], { transitions, leaves });
  const { guards, delays, actors, actions } = machine.implementations;
  const marked = createMachine(config as never, { guards, delays, actors, actions } as never);
  return { machine: marked as AnyStateMachine, transitions, leaves };
}

interface Declarations {
  readonly transitions: string[];
  readonly leaves: string[];
}

function markState(state: Config, path: readonly string[], found: Declarations): Config {
  const where = path.join('.');
  const marked: Config = { ...state };
  for (const kind of ['on', 'after'] as const) {
    const table = state[kind];
    if (table === undefined) continue;
    marked[kind] = Object.fromEntries(
      Object.entries(table as Config).map(([name, value]) => [
        name,
        markAll(value, `${where || '(root)'} ${kind} ${name}`, found),
      ]),
    );
  }
  for (const kind of ['always', 'onDone'] as const)
    if (state[kind] !== undefined) marked[kind] = markAll(state[kind], `${where || '(root)'} ${kind}`, found);
  const states = Object.entries((state['states'] ?? {}) as Record<string, Config>);
  if (states.length === 0) found.leaves.push(where);
  else
    marked['states'] = Object.fromEntries(
      states.map(([name, inner]) => [name, markState(inner, [...path, name], found)]),
    );
  return marked;
}

/** A transition may be written as a target, as an object, or as a list of either. */
function markAll(value: unknown, name: string, found: Declarations): readonly Config[] {
  return [value].flat().map((one, index) => {
    const transition = `${name} #${index + 1}`;
    found.transitions.push(transition);
    const config: Config = typeof one === 'string' ? { target: one } : { ...(one as Config | undefined) };
    const mark = { type: MARKER_ACTION, params: { transition } };
    return { ...config, actions: [mark, ...[config['actions'] ?? []].flat()] };
  });
}
