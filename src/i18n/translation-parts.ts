/** The translations of a language are downloaded in these three parts. */
export type TranslationPart = 'startup' | 'game' | 'handbook';

/** The namespaces of the title page, the course map and the settings. */
const STARTUP_NAMESPACES = ['app', 'common', 'ui'];

export function getTranslationPart(namespace: string): TranslationPart {
  if (STARTUP_NAMESPACES.includes(namespace)) return 'startup';
  return namespace === 'handbook' ? 'handbook' : 'game';
}
