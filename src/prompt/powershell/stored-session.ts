import { parse, stringify } from 'devalue';
import type { World } from '#domain';
import type { ShellState } from '../prompt-types.ts';
import { findLiveTraits } from './objects.ts';
import { Scope } from './runtime/scope.ts';
import {
  emptyElements,
  isDictionary,
  listTypes,
  type ObjectTraits,
  PsHash,
  PsObject,
  type Value,
} from './values/values.ts';

type Container = Value[] | PsHash | PsObject;
/** A container is stored once, and referred to by its position, so that variables still share it afterward. */
type StoredValue = Exclude<Value, Container> | { readonly kind: 'container'; readonly index: number };

type ContainerType =
  | {
      readonly kind: 'array';
      readonly listType?: 'ArrayList' | 'List' | undefined;
      readonly empty?: Set<number> | undefined;
    }
  | { readonly kind: 'hash'; readonly isOrdered: boolean }
  | {
      readonly kind: 'object';
      readonly type: string;
      readonly traits: ObjectTraits;
      readonly isLive: boolean;
    };

interface StoredSession {
  readonly place: Pick<ShellState, 'node' | 'cwd' | 'errorLevel' | 'otherDirectories' | 'variables'>;
  readonly containers: readonly (readonly [
    type: ContainerType,
    entries: readonly (readonly [key: StoredValue, value: StoredValue | undefined])[],
  ])[];
  readonly variables?: readonly (readonly [
    name: string,
    value: StoredValue | undefined,
    type: string | undefined,
  ])[];
  readonly functions?: ReturnType<Scope['listDefinitions']>['functions'];
}

function describeContainer(container: Container, world: World): ContainerType {
  if (Array.isArray(container))
    return { kind: 'array', listType: listTypes.get(container), empty: emptyElements.get(container) };
  if (container.kind === 'hash') return { kind: 'hash', isOrdered: container.isOrdered };
  const { reread, toCommands: _toCommands, ...traits } = container.traits;
  // A cluster object may have been renamed since a script last used it.
  const name = reread?.(world)?.['Name'];
  return {
    kind: 'object',
    type: container.type,
    traits: typeof name === 'string' ? { ...traits, text: name } : traits,
    isLive: reread !== undefined,
  };
}

function createContainer(stored: ContainerType, world: World): Container {
  if (stored.kind === 'hash') return Object.assign(new PsHash(), { isOrdered: stored.isOrdered });
  if (stored.kind === 'object') {
    const { type, traits, isLive } = stored;
    return new PsObject(type, [], {
      ...(isLive && findLiveTraits(world, type, traits.text ?? '')),
      ...traits,
    });
  }
  const array: Value[] = [];
  if (stored.listType !== undefined) listTypes.set(array, stored.listType);
  if (stored.empty !== undefined) emptyElements.set(array, stored.empty);
  return array;
}

const listEntries = (container: Container) =>
  Array.isArray(container)
    ? container.map((value, index) => [index, value] as const)
    : container.list().map(([key, value]) => [key, container.hasNoOutput(key) ? undefined : value] as const);

/** Converts a PowerShell session's location, variables and functions to text. */
export function serializeSession(at: ShellState, world: World): string {
  const indexes = new Map<Container, number>();
  const store = (value: Value): StoredValue => {
    if (!Array.isArray(value) && !isDictionary(value)) return value;
    const index = indexes.get(value) ?? indexes.size;
    indexes.set(value, index);
    return { kind: 'container', index };
  };
  const storeOptional = (value: Value | undefined) => (value === undefined ? value : store(value));
  const { node, cwd, errorLevel, otherDirectories = {}, variables: environment = [], scope } = at;
  const place = { node, cwd, errorLevel, otherDirectories, variables: environment };
  if (!(scope instanceof Scope)) return stringify({ place, containers: [] } satisfies StoredSession);
  const { variables: own, functions } = scope.listDefinitions();
  const variables = own.map(([name, { value, type }]) => [name, storeOptional(value), type] as const);
  // The iterator also visits the containers that are added on the way.
  const containers = Array.from(indexes.keys(), (container) => {
    const entries = listEntries(container).map(([key, value]) => [store(key), storeOptional(value)] as const);
    return [describeContainer(container, world), entries] as const;
  });
  return stringify({ place, containers, variables, functions } satisfies StoredSession);
}

/** Reverses `serializeSession`. Variables that held cluster objects follow those objects again. */
export function deserializeSession(text: string, world: World): ShellState {
  const { place, containers: stored, variables, functions = [] }: StoredSession = parse(text);
  if (variables === undefined) return place;
  const containers = stored.map(([type]) => createContainer(type, world));
  const load = (value: StoredValue): Value =>
    typeof value === 'object' && value?.kind === 'container' ? (containers[value.index] ?? null) : value;
  const loadOptional = (value: StoredValue | undefined) => (value === undefined ? value : load(value));
  for (const [index, container] of containers.entries())
    for (const [key, value] of stored[index]?.[1] ?? [])
      if (Array.isArray(container)) container.push(load(value ?? null));
      else if (container.kind === 'hash') container.set(load(key), loadOptional(value));
      else container.set(String(key), loadOptional(value));
  const scope = new Scope();
  for (const [name, value, type] of variables) scope.restore(name, { value: loadOptional(value), type });
  for (const [name, block] of functions) scope.defineFunction(name, block);
  return { ...place, scope };
}
