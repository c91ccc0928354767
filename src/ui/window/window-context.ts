import { createContext, useContext, useEffect } from 'react';
import type { ModalStack } from './use-modal-stack.ts';

/** The state and functions that a window provides to its content. */
export interface WindowContextValue {
  /** The window's root element, on which the menu bar listens for keys. */
  readonly element: HTMLElement | null;
  /** The portal container for dialogs that this window owns. */
  readonly dialogHost: HTMLElement | null;
  /** The window's open dialogs. Each one makes the window and the dialogs below it inert. */
  readonly modals: ModalStack;
  /** Restores focus to the last focused element in this window, excluding its dialogs. */
  readonly focusLast: () => void;
  readonly isCompact: boolean;
  readonly setTitle: (title: string | null) => void;
  readonly close: () => void;
}

export const WindowContext = createContext<WindowContextValue | null>(null);

/** Returns the enclosing window's root element, or null outside a window. */
export function useWindowElement(): HTMLElement | null {
  return useContext(WindowContext)?.element ?? null;
}

/** Sets the title of the enclosing window, such as `Cluster Administrator - [MAILCLUS]`. */
export function useSetWindowTitle(title: string): void {
  const setTitle = useContext(WindowContext)?.setTitle;
  useEffect(() => {
    setTitle?.(title);
    return () => setTitle?.(null);
  }, [setTitle, title]);
}

/** Returns a function that closes the enclosing window (File ▸ Exit). It does nothing outside a window. */
export function useCloseWindow(): () => void {
  return useContext(WindowContext)?.close ?? noop;
}

const noop = () => {};
