import { loadTranslations } from '#i18n';

/** Loads the console code, translations and styles. */
export async function loadConsoles(): Promise<typeof import('#consoles')> {
  const [consoles] = await Promise.all([
    import('#consoles'),
    loadTranslations('consoles'),
    import('#ui/console.css'),
  ]);
  return consoles;
}
