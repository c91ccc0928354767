import { createContext, useContext } from 'react';
import { useStore } from '../store/external-store.ts';
import type { Draft, DraftState } from './draft.ts';

const DraftContext = createContext<Draft | null>(null);

export const DraftProvider = DraftContext.Provider;

/** Returns the level being edited and subscribes to its state. */
export function useDraft(): { readonly draft: Draft; readonly state: DraftState } {
  const draft = useContext(DraftContext);
  if (draft === null) throw new Error('useDraft requires a DraftProvider');
  return { draft, state: useStore(draft.state) };
}
