import type { AnyStateMachine, AnyStateNode } from 'xstate';
import { parseDelayName, type TransitionDefinition } from '../../src/app/play/inspector/statechart.ts';

/** A state and the states nested in it. The root's path is empty. */
export interface StateTree {
  readonly path: string;
  readonly children: readonly StateTree[];
}

const pathOf = (node: AnyStateNode): string => node.path.join('.');

/** Returns a state's children, except for states that are always left as soon as they are entered. */
function childrenOf(node: AnyStateNode): readonly AnyStateNode[] {
  const children: readonly AnyStateNode[] = Object.values(node.states);
  return children.filter(({ always = [] }) => always.every(({ guard }) => guard !== undefined));
}

function withDescendants(node: AnyStateNode): readonly AnyStateNode[] {
  return [node, ...childrenOf(node).flatMap(withDescendants)];
}

/** Returns the state that is drawn for a node. A transient state is represented by the state that contains it. */
const toDrawnState = (node: AnyStateNode): AnyStateNode =>
  node.parent === undefined || childrenOf(node.parent).includes(node) ? node : node.parent;

function initialLeaf(node: AnyStateNode): AnyStateNode {
  const [inner] = node.type === 'compound' ? node.initial.target : [];
  return inner === undefined ? toDrawnState(node) : initialLeaf(inner);
}

/** Returns the innermost states in which an event reaches `node`, because no nested state always handles it. */
function listReceivingLeaves(node: AnyStateNode, event: string): readonly string[] {
  const children = childrenOf(node);
  if (children.length === 0) return [pathOf(node)];
  return children
    .filter((child) => (child.transitions.get(event) ?? []).every(({ guard }) => guard !== undefined))
    .flatMap((child) => listReceivingLeaves(child, event));
}

function guardName(guard: unknown, isAlternative: boolean): string | null {
  if (guard === undefined) return isAlternative ? 'otherwise' : null;
  if (typeof guard === 'function') return guard.name;
  return typeof guard === 'string' ? guard : (guard as { readonly type: string }).type;
}

/** Returns the machine's states in the order in which they are defined. */
export function readStateTree(node: AnyStateNode): StateTree {
  return { path: pathOf(node), children: childrenOf(node).map(readStateTree) };
}

/** Returns the transitions that lead to a state. Those that only run actions are omitted. */
export function readTransitions(machine: AnyStateMachine): readonly TransitionDefinition[] {
  return withDescendants(machine.root).flatMap((node) =>
    [...node.transitions].flatMap(([type, alternatives]) =>
      alternatives.flatMap(({ target = [], guard }, index) =>
        target.map((state) => ({
          source: pathOf(node),
          target: pathOf(toDrawnState(state)),
          from: listReceivingLeaves(node, type),
          to: pathOf(initialLeaf(state)),
          event: parseDelayName(type) ?? type,
          isTimer: parseDelayName(type) !== null,
          guard: guardName(guard, index > 0),
        })),
      ),
    ),
  );
}
