import type { RelatedHardware, Selection } from '#cluster-view';
import type { DeviceId } from '#domain';
import type { DeviceView } from '#rack/model';
import type { Session } from '#session';
import { createStore, type Store } from '../platform/store/external-store.ts';

const stores = new WeakMap<Session, Store<Selection | null>>();

/** Returns the selection that a session's rack, cluster view and inspector share. */
export function getSelectionStore(session: Session): Store<Selection | null> {
  const store = stores.get(session) ?? createStore<Selection | null>(null);
  stores.set(session, store);
  return store;
}

const markedHardware = new WeakMap<Session, Store<RelatedHardware>>();

/** Returns the hardware that a session's rack highlights while nothing is selected. */
export function getMarkedHardwareStore(session: Session): Store<RelatedHardware> {
  const store = markedHardware.get(session) ?? createStore<RelatedHardware>({ devices: [], cables: [] });
  markedHardware.set(session, store);
  return store;
}

export type DeviceBadges = ReadonlyMap<DeviceId, DeviceView['groups']>;

const deviceBadges = new WeakMap<Session, Store<DeviceBadges>>();

/** Returns the badges that a session's rack shows instead of the hosted groups. */
export function getDeviceBadgeStore(session: Session): Store<DeviceBadges> {
  const store = deviceBadges.get(session) ?? createStore<DeviceBadges>(new Map());
  deviceBadges.set(session, store);
  return store;
}
