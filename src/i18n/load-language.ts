import { type LanguageId, translatedLanguageIds } from './languages.ts';
import type { MessageTree } from './resources.ts';
import { getTranslationPart, type TranslationPart } from './translation-parts.ts';

// Only the progress page of `npm start` uses `build.json`.
const loaders = import.meta.glob<MessageTree>(['./locales/*/*.json', '!**/build.json'], {
  import: 'default',
});

const namespaces = Object.keys(loaders).flatMap((path) => /\/en\/(.+)\.json$/.exec(path)?.[1] ?? []);

export const listNamespaces = (part: TranslationPart): readonly string[] =>
  namespaces.filter((namespace) => getTranslationPart(namespace) === part);

/** Loads a namespace. The pseudo-locale is generated at run time from all real languages. */
export async function loadNamespace(language: LanguageId, namespace: string): Promise<MessageTree> {
  if (language !== 'pseudo') return loaders[`./locales/${language}/${namespace}.json`]?.() ?? {};
  const [{ pseudoLocalizeTree }, [english = {}, ...others]] = await Promise.all([
    import('./pseudo-locale.ts'),
    Promise.all(translatedLanguageIds.map((id) => loadNamespace(id, namespace))),
  ]);
  return pseudoLocalizeTree(english, others);
}
