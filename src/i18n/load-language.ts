import { fetchTexts } from 'virtual:texts';
import { type LanguageId, translatedLanguageIds } from './languages.ts';
import type { MessageBundle, MessageTree } from './resources.ts';
import type { TranslationChunkName } from './text-parts.ts';

/** Loads one translation chunk. The pseudo-locale is generated at run time from all real languages. */
export async function loadTranslationChunk(
  language: LanguageId,
  part: TranslationChunkName,
): Promise<MessageBundle> {
  if (language !== 'pseudo') return (await fetchTexts[language][part]()).texts;
  const { pseudoLocalizeTree } = await import('./pseudo-locale.ts');
  const [english = {}, ...others] = await Promise.all(
    translatedLanguageIds.map(async (id) => (await fetchTexts[id][part]()).texts),
  );
  const out: Record<string, MessageTree> = {};
  for (const [namespace, tree] of Object.entries(english))
    out[namespace] = pseudoLocalizeTree(
      tree,
      others.map((texts) => (texts as Readonly<Record<string, MessageTree>>)[namespace] ?? {}),
    );
  return out;
}
