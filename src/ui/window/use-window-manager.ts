import { useMemo } from 'react';
import { useRetainedState } from '../retained-state.tsx';
import {
  INITIAL_WINDOW_MANAGER_STATE,
  type OpenWindowOptions,
  type ResizeEdges,
  type WindowManagerAction,
  type WindowManagerState,
  type WindowState,
  windowReducer,
} from './window-reducer.ts';

/** Operations on a desktop's windows. The function references are stable across renders. */
export interface WindowActions {
  /** Opens a window, or brings it to the front if it is already open. */
  open(id: string, options: OpenWindowOptions): void;
  close(id: string): void;
  activate(id: string): void;
  /** Deactivates the active window, for example when the user clicks the desktop. */
  deactivate(): void;
  minimise(id: string): void;
  toggleMaximise(id: string): void;
  move(id: string, dx: number, dy: number): void;
  resize(id: string, edges: ResizeEdges, dx: number, dy: number): void;
  cycle(step: 1 | -1): void;
  setBounds(width: number, height: number): void;
}

export interface WindowManager {
  readonly state: WindowManagerState;
  readonly actions: WindowActions;
  /** The IDs of the open windows, in the order in which they were opened. */
  readonly openIds: readonly string[];
}

/**
 * Manages a desktop's windows. Call it in a parent component if the windows must survive unmounting the
 * desktop.
 */
export function useWindowManager(initial: WindowManagerState = INITIAL_WINDOW_MANAGER_STATE): WindowManager {
  const [state, setState] = useRetainedState('windows', initial);
  const actions = useMemo<WindowActions>(() => {
    const dispatch = (action: WindowManagerAction) => setState((before) => windowReducer(before, action));
    return {
      open: (id, options) => dispatch({ type: 'open', id, options }),
      close: (id) => dispatch({ type: 'close', id }),
      activate: (id) => dispatch({ type: 'activate', id }),
      deactivate: () => dispatch({ type: 'deactivate' }),
      minimise: (id) => dispatch({ type: 'minimise', id }),
      toggleMaximise: (id) => dispatch({ type: 'toggle-maximise', id }),
      move: (id, dx, dy) => dispatch({ type: 'move', id, dx, dy }),
      resize: (id, edges, dx, dy) => dispatch({ type: 'resize', id, edges, dx, dy }),
      cycle: (step) => dispatch({ type: 'cycle', step }),
      setBounds: (width, height) => dispatch({ type: 'bounds', width, height }),
    };
  }, [setState]);
  return { state, actions, openIds: state.opened };
}

export function findOpenWindow(manager: WindowManager, id: string): WindowState | undefined {
  return manager.state.stack.find((entry) => entry.id === id);
}
