import { loadTexts } from '#i18n';
import { lazyView } from '#ui';

/** Loaded on demand, because the panel needs the engine and its rejection messages. */
export const LazyProofPanel = lazyView(async () => {
  const [{ ProofPanel }] = await Promise.all([import('./proof-panel.tsx'), loadTexts('game')]);
  return ProofPanel;
});
