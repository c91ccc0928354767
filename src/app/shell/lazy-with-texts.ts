import type { ReactNode } from 'react';
import { loadTranslations } from '#i18n';
import { lazyView } from '#ui';

/** Lazily loads a view that the title page or the course map opens, together with the remaining translations. */
export function lazyWithTexts<P extends object>(load: () => Promise<(props: P) => ReactNode>) {
  return lazyView(async () => {
    const [view] = await Promise.all([load(), loadTranslations()]);
    return view;
  });
}
