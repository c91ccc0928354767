import type { ConsoleId } from '#levels';
import type { Session } from '#session';
import { INITIAL_WINDOW_MANAGER_STATE, type WindowManagerState, windowReducer } from '#ui';
import { getScreenState, isLoggedOn } from './screen-state.ts';

/** The open windows on each server's desktop during a run. */
interface DesktopStore {
  readonly windows: Map<string, WindowManagerState>;
  readonly listeners: Set<() => void>;
}

const stores = new WeakMap<Session, DesktopStore>();

/** Returns the windows last open on a server's desktop. A shutdown or logoff clears them. */
export function getSavedWindows(session: Session, node: string): WindowManagerState {
  return getOrCreateStore(session).windows.get(node) ?? INITIAL_WINDOW_MANAGER_STATE;
}

/** Saves a server's open windows so that they survive switching to another server. */
export function saveWindows(session: Session, node: string, windows: WindowManagerState): void {
  const store = getOrCreateStore(session);
  store.windows.set(node, windows);
  for (const listener of store.listeners) listener();
}

/** Reports the frontmost console on a server's desktop, now and after each change. Returns a stop function. */
export function watchFrontConsole(
  session: Session,
  node: string,
  onChange: (id: string | null) => void,
): () => void {
  const { listeners } = getOrCreateStore(session);
  const report = () =>
    onChange(getSavedWindows(session, node).stack.findLast(({ mode }) => mode !== 'minimised')?.id ?? null);
  report();
  listeners.add(report);
  return () => listeners.delete(report);
}

/** Makes a console the only window on a server's desktop, maximized. Call it before showing the desktop. */
export function setInitialConsole(session: Session, node: string, id: ConsoleId): void {
  const options = { width: 0, height: 0, isMaximised: true };
  saveWindows(session, node, windowReducer(INITIAL_WINDOW_MANAGER_STATE, { type: 'open', id, options }));
}

function getOrCreateStore(session: Session): DesktopStore {
  const known = stores.get(session);
  if (known !== undefined) return known;
  const store: DesktopStore = { windows: new Map(), listeners: new Set() };
  stores.set(session, store);
  // Close a server's windows when it stops or the user logs off, even if its desktop is hidden.
  session.subscribe(({ world }) => {
    for (const node of store.windows.keys()) {
      if (getScreenState(world, node) === 'running' && isLoggedOn(world, node)) continue;
      store.windows.delete(node);
      for (const listener of store.listeners) listener();
    }
  });
  return store;
}
