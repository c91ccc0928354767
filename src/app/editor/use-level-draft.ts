import { createContext, useContext } from 'react';
import { useStore } from '../platform/store/external-store.ts';
import type { DraftState, LevelDraft } from './draft.ts';

const DraftContext = createContext<LevelDraft | null>(null);

export const DraftProvider = DraftContext.Provider;

/** Returns the level being edited and subscribes to its state. */
export function useLevelDraft(): { readonly draft: LevelDraft; readonly state: DraftState } {
  const draft = useContext(DraftContext);
  if (draft === null) throw new Error('useDraft requires a DraftProvider');
  return { draft, state: useStore(draft.state) };
}
