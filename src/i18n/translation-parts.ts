/** The translations of a language are downloaded in these parts. */
export type TranslationPart = 'startup' | 'game' | 'handbook' | 'instructor';

/** The namespaces of the title page, the course map and the settings. */
const STARTUP_NAMESPACES = ['app', 'common', 'ui'];
/** The namespaces that the rack room does not wait for. */
const DEFERRED_NAMESPACES = ['assessment', 'handbook'];
/** The namespaces that only the instructor's pages load. */
const INSTRUCTOR_NAMESPACES = ['roster', 'teaching-notes'];

export function getTranslationPart(namespace: string): TranslationPart {
  if (STARTUP_NAMESPACES.includes(namespace)) return 'startup';
  if (INSTRUCTOR_NAMESPACES.includes(namespace)) return 'instructor';
  return DEFERRED_NAMESPACES.includes(namespace) ? 'handbook' : 'game';
}
