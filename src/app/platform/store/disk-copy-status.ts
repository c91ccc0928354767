import { createStore } from './external-store.ts';

/** The program is no longer running, or it cannot use its data folder. */
export type DiskCopyFailure = { readonly kind: 'stopped' } | { readonly kind: 'disk'; readonly code: string };

/** Why the copy on disk is out of date, or null. */
export const diskCopyFailureStore = createStore<DiskCopyFailure | null>(null);
