import type { ReactNode } from 'react';
import { loadTranslations, type TranslationPart } from '#i18n';
import { lazyView } from '#ui';

/** Lazily loads a view together with translations, by default all that a learner needs. */
export function lazyWithTexts<P extends object>(
  load: () => Promise<(props: P) => ReactNode>,
  parts?: readonly TranslationPart[],
) {
  return lazyView(async () => {
    const [view] = await Promise.all([load(), loadTranslations(parts)]);
    return view;
  });
}
