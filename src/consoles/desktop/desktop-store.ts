import type { ConsoleId } from '#levels';
import type { Session } from '#session';
import { noWindows, reduceWindows, type WindowsState } from '#ui';
import { isLoggedOn, screenState } from './screen-state.ts';

/** The open windows on each server's desktop during a run. */
interface DesktopStore {
  readonly windows: Map<string, WindowsState>;
}

const stores = new WeakMap<Session, DesktopStore>();

/** Returns the windows last open on a server's desktop. A shutdown or logoff clears them. */
export function rememberedWindows(session: Session, node: string): WindowsState {
  return storeOf(session).windows.get(node) ?? noWindows;
}

/** Saves a server's open windows so that they survive switching to another server. */
export function rememberWindows(session: Session, node: string, windows: WindowsState): void {
  storeOf(session).windows.set(node, windows);
}

/** Opens a console maximized on a server's desktop. Call this before the desktop is displayed. */
export function openOnDesktop(session: Session, node: string, id: ConsoleId): void {
  const options = { width: 0, height: 0, isMaximised: true };
  rememberWindows(session, node, reduceWindows(noWindows, { type: 'open', id, options }));
}

function storeOf(session: Session): DesktopStore {
  const known = stores.get(session);
  if (known !== undefined) return known;
  const store: DesktopStore = { windows: new Map() };
  stores.set(session, store);
  // Close a server's windows when it stops or the user logs off, even if its desktop is hidden.
  session.subscribe(({ world }) => {
    for (const node of store.windows.keys()) {
      if (screenState(world, node) !== 'running' || !isLoggedOn(world, node)) store.windows.delete(node);
    }
  });
  return store;
}
