import { loadTexts } from '#i18n';
import { lazyView } from '#ui';

/** The panel with the proof of a level; it comes with the engine and the words of refusals. */
export const LazyProofPanel = lazyView(async () => {
  const [{ ProofPanel }] = await Promise.all([import('./proof-panel.tsx'), loadTexts('game')]);
  return ProofPanel;
});
