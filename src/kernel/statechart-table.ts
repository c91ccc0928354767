import type { AnyStateMachine, AnyStateNode, StateValue } from 'xstate';
import { invariant } from './assert.ts';
import {
  type CompiledAction,
  type CompiledGuard,
  compileAction,
  compileGuard,
} from './statechart-actions.ts';

/** A precomputed transition. `actions` holds its exit, transition and entry actions, in that order. */
export interface CompiledTransition {
  readonly guard: CompiledGuard | null;
  readonly actions: readonly CompiledAction[];
  readonly to: LeafState;
}

/** A state with no child states. For each event, the first transition whose guard passes is taken. */
export interface LeafState {
  readonly value: StateValue;
  readonly on: ReadonlyMap<string, readonly CompiledTransition[]>;
  /** Eventless transitions, which are checked as soon as the state is entered. */
  readonly always: readonly CompiledTransition[];
}

/** A precompiled machine, in which each step is a table lookup. */
export interface TransitionTable {
  /** The initial transition. */
  readonly start: CompiledTransition;
  /** Keyed by state path, such as `moving.takingOffline`. */
  readonly leaves: ReadonlyMap<string, LeafState>;
}

type Transition = NonNullable<AnyStateNode['always']>[number];

interface MutableLeafState extends LeafState {
  readonly on: Map<string, CompiledTransition[]>;
  readonly always: CompiledTransition[];
}

/**
 * Compiles an XState machine into a transition table. Throws on unsupported features, such as parallel
 * states, history and `invoke`.
 */
export function compileTransitionTable(machine: AnyStateMachine): TransitionTable {
  const leafByNode = new Map(leavesBelow(machine.root).map((node) => [node, createLeafState(node)]));
  const leafOf = (node: AnyStateNode): LeafState => {
    const leaf = leafByNode.get(firstLeaf(node));
    invariant(leaf !== undefined, `machine ${machine.id} has no state ${node.id}`);
    return leaf;
  };
  const compileActions = (actions: readonly unknown[]) =>
    actions.map((action) => compileAction(machine, action));
  const compileTransition = (node: AnyStateNode, transition: Transition): CompiledTransition => {
    const guard = compileGuard(machine, transition.guard);
    const [target] = transition.target ?? [];
    if (target === undefined) return { guard, actions: compileActions(transition.actions), to: leafOf(node) };
    const depth = retainedDepth(transition, target);
    const exited = pathFromRoot(node).slice(depth).reverse();
    const entered = pathFromRoot(firstLeaf(target)).slice(depth);
    const actions = [
      ...exited.flatMap(({ exit }) => exit),
      ...transition.actions,
      ...entered.flatMap(({ entry }) => entry),
    ];
    return { guard, actions: compileActions(actions), to: leafOf(target) };
  };
  for (const [node, leaf] of leafByNode) {
    // Events that a state does not handle bubble up to its ancestors.
    for (const source of pathFromRoot(node).reverse()) {
      leaf.always.push(...(source.always ?? []).map((transition) => compileTransition(node, transition)));
      for (const [type, transitions] of source.transitions) {
        invariant(
          !type.includes('*'),
          `machine ${machine.id} matches events by the pattern ${type}, but wildcards are not supported`,
        );
        const compiled = transitions.map((transition) => compileTransition(node, transition));
        leaf.on.set(type, [...(leaf.on.get(type) ?? []), ...compiled]);
      }
    }
  }
  const first = firstLeaf(machine.root);
  const entries = pathFromRoot(first).flatMap(({ entry }) => entry);
  const leaves = new Map([...leafByNode].map(([node, leaf]) => [node.path.join('.'), leaf]));
  return { start: { guard: null, actions: compileActions(entries), to: leafOf(first) }, leaves };
}

function leavesBelow(node: AnyStateNode): readonly AnyStateNode[] {
  const isPlain = node.type === 'atomic' || (node.type === 'compound' && node.initial.actions.length === 0);
  invariant(
    isPlain && node.invoke.length === 0,
    `state ${node.id} is of a kind that the engine does not support`,
  );
  const inner: readonly AnyStateNode[] = Object.values(node.states);
  return inner.length === 0 ? [node] : inner.flatMap(leavesBelow);
}

function createLeafState({ path }: AnyStateNode): MutableLeafState {
  const value = path.reduceRight<StateValue>((inner, key) => (inner === '' ? key : { [key]: inner }), '');
  return { value, on: new Map(), always: [] };
}

/** Returns the states from the root down to `node`, inclusive. */
function pathFromRoot(node: AnyStateNode): AnyStateNode[] {
  return node.parent === undefined ? [node] : [...pathFromRoot(node.parent), node];
}

function firstLeaf(node: AnyStateNode): AnyStateNode {
  const [inner] = node.type === 'compound' ? node.initial.target : [];
  return inner === undefined ? node : firstLeaf(inner);
}

/** Returns the number of ancestor states, counted from the root, that stay active throughout a transition. */
function retainedDepth({ source, reenter }: Transition, target: AnyStateNode): number {
  const from = pathFromRoot(source);
  const to = pathFromRoot(target);
  if (!reenter && to.includes(source)) return from.length;
  const ancestors = from.slice(0, -1);
  const common = to.slice(0, -1).filter((node) => ancestors.includes(node)).length;
  return common === 0 && !reenter ? 1 : common;
}
