/** The translations of a language are downloaded in these three parts. */
export type TranslationPart = 'startup' | 'game' | 'handbook';

/** The namespaces of the title page, the course map and the settings. */
const STARTUP_NAMESPACES = ['app', 'common', 'ui'];
/** The namespaces that the rack room does not wait for. */
const DEFERRED_NAMESPACES = ['assessment', 'handbook'];

export function getTranslationPart(namespace: string): TranslationPart {
  if (STARTUP_NAMESPACES.includes(namespace)) return 'startup';
  return DEFERRED_NAMESPACES.includes(namespace) ? 'handbook' : 'game';
}
