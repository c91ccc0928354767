import { lazyWithTexts } from '../../shell/lazy-with-texts.ts';

/** The level validation panel, loaded on demand because it needs the engine and its rejection messages. */
export const LazyValidationPanel = lazyWithTexts(
  async () => (await import('./validation-panel.tsx')).ValidationPanel,
);
