import type { ReactNode } from 'react';
import { loadTranslations, type TranslationChunkName } from '#i18n';
import { lazyView } from '#ui';

/** Lazily loads a view together with the game's translations and any others that it needs. */
export function lazyWithTexts<P extends object>(
  load: () => Promise<(props: P) => ReactNode>,
  ...extraBundles: readonly TranslationChunkName[]
) {
  return lazyView(async () => {
    const [view] = await Promise.all([load(), loadTranslations('game', ...extraBundles)]);
    return view;
  });
}
