import type { AnyStateMachine, AnyStateNode, StateValue } from 'xstate';
import { invariant } from './assert.ts';
import { type Deed, deedOf, type Guard, guardOf } from './statechart-actions.ts';

/** A precomputed transition. `deeds` holds its exit, transition and entry actions, in that order. */
export interface Course {
  readonly guard: Guard | null;
  readonly deeds: readonly Deed[];
  readonly to: Leaf;
}

/** A state with no child states. For each event, the first transition whose guard passes is taken. */
export interface Leaf {
  readonly value: StateValue;
  readonly on: ReadonlyMap<string, readonly Course[]>;
  /** Eventless transitions, which are checked as soon as the state is entered. */
  readonly always: readonly Course[];
}

/** A precompiled machine, in which each step is a table lookup. */
export interface ChartTable {
  /** The initial transition. */
  readonly start: Course;
  /** Keyed by state path, such as `moving.takingOffline`. */
  readonly leaves: ReadonlyMap<string, Leaf>;
}

type Transition = NonNullable<AnyStateNode['always']>[number];

interface OpenLeaf extends Leaf {
  readonly on: Map<string, Course[]>;
  readonly always: Course[];
}

/**
 * Compiles an XState machine into a transition table. Throws on unsupported features, such as parallel
 * states, history and `invoke`.
 */
export function compileTable(machine: AnyStateMachine): ChartTable {
  const open = new Map(leavesBelow(machine.root).map((node) => [node, openLeaf(node)]));
  const leafOf = (node: AnyStateNode): Leaf => {
    const leaf = open.get(firstLeaf(node));
    invariant(leaf !== undefined, `machine ${machine.id} has no state ${node.id}`);
    return leaf;
  };
  const deeds = (actions: readonly unknown[]) => actions.map((action) => deedOf(machine, action));
  const courseFrom = (node: AnyStateNode, transition: Transition): Course => {
    const guard = guardOf(machine, transition.guard);
    const [target] = transition.target ?? [];
    if (target === undefined) return { guard, deeds: deeds(transition.actions), to: leafOf(node) };
    const kept = keptDepth(transition, target);
    const left = lineOf(node).slice(kept).reverse();
    const entered = lineOf(firstLeaf(target)).slice(kept);
    const actions = [
      ...left.flatMap(({ exit }) => exit),
      ...transition.actions,
      ...entered.flatMap(({ entry }) => entry),
    ];
    return { guard, deeds: deeds(actions), to: leafOf(target) };
  };
  for (const [node, leaf] of open) {
    // Events that a state does not handle bubble up to its ancestors.
    for (const source of lineOf(node).reverse()) {
      leaf.always.push(...(source.always ?? []).map((transition) => courseFrom(node, transition)));
      for (const [type, transitions] of source.transitions) {
        invariant(
          !type.includes('*'),
          `machine ${machine.id} matches events by the pattern ${type}, but wildcards are not supported`,
        );
        const courses = transitions.map((transition) => courseFrom(node, transition));
        leaf.on.set(type, [...(leaf.on.get(type) ?? []), ...courses]);
      }
    }
  }
  const first = firstLeaf(machine.root);
  const entries = lineOf(first).flatMap(({ entry }) => entry);
  const leaves = new Map([...open].map(([node, leaf]) => [node.path.join('.'), leaf]));
  return { start: { guard: null, deeds: deeds(entries), to: leafOf(first) }, leaves };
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

function openLeaf({ path }: AnyStateNode): OpenLeaf {
  const value = path.reduceRight<StateValue>((inner, key) => (inner === '' ? key : { [key]: inner }), '');
  return { value, on: new Map(), always: [] };
}

/** Returns the states from the root down to `node`, inclusive. */
function lineOf(node: AnyStateNode): AnyStateNode[] {
  return node.parent === undefined ? [node] : [...lineOf(node.parent), node];
}

function firstLeaf(node: AnyStateNode): AnyStateNode {
  const [inner] = node.type === 'compound' ? node.initial.target : [];
  return inner === undefined ? node : firstLeaf(inner);
}

/** Returns the number of ancestor states, counted from the root, that stay active throughout a transition. */
function keptDepth({ source, reenter }: Transition, target: AnyStateNode): number {
  const from = lineOf(source);
  const to = lineOf(target);
  if (!reenter && to.includes(source)) return from.length;
  const around = from.slice(0, -1);
  const common = to.slice(0, -1).filter((node) => around.includes(node)).length;
  return common === 0 && !reenter ? 1 : common;
}
