import {
  createContext,
  type Dispatch,
  type ReactNode,
  type SetStateAction,
  use,
  useEffect,
  useInsertionEffect,
  useMemo,
  useState,
} from 'react';

/** One value of `useRetainedState`, which must be plain JSON data. `scope` is a path such as `/NODE1/dns/`. */
export interface RetainedValue {
  readonly scope: string;
  readonly name: string;
  readonly value?: unknown;
}

const isSameKey = (a: RetainedValue, b: RetainedValue): boolean => a.scope === b.scope && a.name === b.name;

/** Collects the state of the open windows and dialogs before a reload, and hands it back afterward. */
export class RetainedStateStore {
  /** The values from before the reload whose components have not been mounted yet. */
  private pending: readonly RetainedValue[];
  private readonly mounted = new Set<RetainedValue>();

  constructor(restored: readonly RetainedValue[]) {
    this.pending = restored;
  }

  findPending(scope: string, name: string): RetainedValue | undefined {
    return this.pending.find((one) => isSameKey(one, { scope, name }));
  }

  discardPending(isStale: (value: RetainedValue) => boolean): void {
    this.pending = this.pending.filter((one) => !isStale(one));
  }

  /** Tracks a component's current value until the returned function is called. */
  track(value: RetainedValue): () => void {
    this.discardPending((one) => isSameKey(one, value));
    this.mounted.add(value);
    return () => this.mounted.delete(value);
  }

  /** Lists the values to restore. If two components use the same key, neither is restored. */
  list(): readonly RetainedValue[] {
    const all = [...this.pending, ...this.mounted];
    return all.filter((one) => all.every((other) => other === one || !isSameKey(one, other)));
  }
}

const ScopeContext = createContext<{ readonly store: RetainedStateStore; readonly scope: string } | null>(
  null,
);

interface RetainedScopeProps {
  readonly name: string;
  /** Required for the outermost scope. Without a store, nothing is retained. */
  readonly store?: RetainedStateStore;
  readonly children: ReactNode;
}

/** Separates the retained state of a screen or window from that of others. Put it inside any `Suspense`. */
export function RetainedScope({ name, children, ...props }: RetainedScopeProps): ReactNode {
  const parent = use(ScopeContext);
  const store = props.store ?? parent?.store;
  const scope = `${parent?.scope ?? ''}${name}/`;
  const context = useMemo(() => (store === undefined ? null : { store, scope }), [store, scope]);
  useEffect(() => {
    // A value that no component has claimed must not appear in a dialog that is opened later. The timer waits
    // for the content of dialogs, which takes a second render.
    const timer = setTimeout(() => store?.discardPending((one) => one.scope === scope));
    return () => clearTimeout(timer);
  }, [store, scope]);
  return <ScopeContext value={context}>{children}</ScopeContext>;
}

/**
 * Like `useState`, but the value survives a reload of the page. It must be plain JSON data, and `name` must be
 * unique within the enclosing `RetainedScope`.
 */
export function useRetainedState<Value>(
  name: string,
  initial: Value | (() => Value),
): [Value, Dispatch<SetStateAction<Value>>] {
  const context = use(ScopeContext);
  const restored = context?.store.findPending(context.scope, name);
  const [value, setValue] = useState(restored === undefined ? initial : (restored.value as Value));
  // Unlike other effects, this kind stays active while `Activity` hides a screen.
  useInsertionEffect(
    () => context?.store.track({ scope: context.scope, name, value }),
    [context, name, value],
  );
  return [value, setValue];
}
