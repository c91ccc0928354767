import { type ComponentType, type LazyExoticComponent, lazy, type ReactNode, use } from 'react';
import { RetryCountContext } from './crash-boundary.tsx';

/** A code-split component that can be preloaded. */
export type LazyView<Props extends object> = ((props: Props) => ReactNode) & {
  /** Loads the chunk now, so that the component later renders without a loading screen. */
  preload(): Promise<void>;
};

interface Load<Props> {
  readonly attempt: number;
  hasFailed: boolean;
  readonly View: LazyExoticComponent<ComponentType<Props>>;
}

/**
 * Like `React.lazy`, except that a failed load is not permanent. The chunk is requested again when the
 * enclosing error boundary retries.
 */
export function lazyView<Props extends object>(load: () => Promise<ComponentType<Props>>): LazyView<Props> {
  let preloaded: ComponentType<Props> | null = null;
  let current: Load<Props> | null = null;
  const startLoad = (attempt: number): Load<Props> => {
    const started: Load<Props> = {
      attempt,
      hasFailed: false,
      View: lazy(async () => {
        try {
          return { default: await load() };
        } catch (error) {
          started.hasFailed = true;
          throw error;
        }
      }),
    };
    return started;
  };
  // biome-ignore lint/correctness/noComponentHookFactories: called once at module scope, like React.lazy
  function View(props: Props): ReactNode {
    const attempt = use(RetryCountContext);
    if (preloaded !== null) {
      const Preloaded = preloaded;
      return <Preloaded {...props} />;
    }
    if (current === null || (current.hasFailed && current.attempt !== attempt)) current = startLoad(attempt);
    const { View: Fetched } = current;
    return <Fetched {...props} />;
  }
  return Object.assign(View, {
    preload: async () => {
      preloaded = await load();
    },
  });
}
