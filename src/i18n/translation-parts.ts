/** The translations of a language are downloaded in these parts. */
export type TranslationPart = 'startup' | 'game' | 'handbook' | 'instructor';

/** The namespaces of the title page, the course map and the settings. */
const STARTUP_NAMESPACES = ['app', 'common', 'ui'];
/** The namespaces that the rack room does not wait for. */
const DEFERRED_NAMESPACES = ['assessment', 'handbook'];

export function getTranslationPart(namespace: string): TranslationPart {
  if (STARTUP_NAMESPACES.includes(namespace)) return 'startup';
  if (namespace === 'teaching-notes') return 'instructor';
  return DEFERRED_NAMESPACES.includes(namespace) ? 'handbook' : 'game';
}
