import { Component, createContext, type ReactNode } from 'react';

/** The retry count of the nearest error boundary. Lazy views reload after a failure when it changes. */
export const RetryCountContext = createContext(0);

export interface CrashBoundaryProps {
  /** Renders the fallback after a crash. Call `retry` to render the view again. */
  readonly fallback: (retry: () => void, problem: unknown) => ReactNode;
  readonly children: ReactNode;
  /** Called with the error once per crash. */
  readonly onCrash?: ((problem: unknown) => void) | undefined;
}

interface State {
  readonly attempt: number;
  readonly problem: unknown;
  readonly hasCrashed: boolean;
}

/**
 * An error boundary that shows a fallback for one crashed view. The simulation keeps running outside React.
 */
export class CrashBoundary extends Component<CrashBoundaryProps, State> {
  override state: State = { attempt: 0, problem: null, hasCrashed: false };

  static getDerivedStateFromError(problem: unknown): Partial<State> {
    return { problem, hasCrashed: true };
  }

  override componentDidCatch(problem: unknown): void {
    this.props.onCrash?.(problem);
  }

  override render(): ReactNode {
    const { attempt, hasCrashed, problem } = this.state;
    if (hasCrashed) return this.props.fallback(() => this.#retry(), problem);
    return <RetryCountContext value={attempt}>{this.props.children}</RetryCountContext>;
  }

  #retry(): void {
    this.setState(({ attempt }) => ({ attempt: attempt + 1, problem: null, hasCrashed: false }));
  }
}
