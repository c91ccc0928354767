import { loadTranslations } from '#i18n';
import { lazyView } from '#ui';

/** The level validation panel, loaded on demand because it needs the engine and its rejection messages. */
export const LazyValidationPanel = lazyView(async () => {
  const [{ ValidationPanel }] = await Promise.all([
    import('./validation-panel.tsx'),
    loadTranslations('game', 'editor'),
  ]);
  return ValidationPanel;
});
