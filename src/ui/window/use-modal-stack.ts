import { useCallback, useMemo, useState, useSyncExternalStore } from 'react';

/** The modal dialogs that block a window or dialog, with the topmost last. */
export interface ModalStack {
  readonly ids: readonly string[];
  /** Registers an open dialog and returns a function that unregisters it. */
  readonly hold: (id: string) => () => void;
}

/** Tracks one owner's modal dialogs in the order in which they were opened. */
export function useModalStack(): ModalStack {
  const [ids, setIds] = useState<readonly string[]>([]);
  const hold = useCallback((id: string) => {
    setIds((before) => [...before, id]);
    return () => setIds((before) => before.filter((other) => other !== id));
  }, []);
  return useMemo(() => ({ ids, hold }), [ids, hold]);
}

let pageIds: readonly string[] = [];
const pageListeners = new Set<() => void>();

function setPageIds(ids: readonly string[]): void {
  pageIds = ids;
  for (const listener of [...pageListeners]) listener();
}

function registerPageModal(id: string): () => void {
  setPageIds([...pageIds, id]);
  return () => setPageIds(pageIds.filter((other) => other !== id));
}

function subscribeToPage(listener: () => void): () => void {
  pageListeners.add(listener);
  return () => pageListeners.delete(listener);
}

/** Returns the modal stack for dialogs that have no owner window, such as those shown before logon. */
export function useOwnerlessModalStack(): ModalStack {
  const ids = useSyncExternalStore(
    subscribeToPage,
    () => pageIds,
    () => pageIds,
  );
  return useMemo(() => ({ ids, hold: registerPageModal }), [ids]);
}

/** Whether another dialog with the same owner is above this one. A dialog not yet registered is on top. */
export function isCoveredByModal(ids: readonly string[], id: string): boolean {
  return ids.includes(id) && ids.at(-1) !== id;
}
