import type { Session } from '#session';
import { createStore, type Store } from '../../platform/store/external-store.ts';

type CartDialogId = 'contents' | 'order' | null;

const stores = new WeakMap<Session, Store<CartDialogId>>();

/** Returns the open dialog of the spares cart, which the racks, the wiring list and the pager can all open. */
export function getCartDialogStore(session: Session): Store<CartDialogId> {
  const store = stores.get(session) ?? createStore<CartDialogId>(null);
  stores.set(session, store);
  return store;
}

export const openSparesCart = (session: Session): void => getCartDialogStore(session).set('contents');

export const openOrderDialog = (session: Session): void => getCartDialogStore(session).set('order');
