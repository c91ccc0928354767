import { fetchTexts } from 'virtual:texts';
import { type LanguageId, spokenIds } from './languages.ts';
import { pseudoTree } from './pseudo-locale.ts';
import type { MessageBundle, MessageTree } from './resources.ts';
import type { TextPart } from './text-parts.ts';

/** Loads one translation chunk. The pseudo-locale is generated at run time from all real languages. */
export async function loadLanguage(language: LanguageId, part: TextPart): Promise<MessageBundle> {
  if (language !== 'pseudo') return (await fetchTexts[language][part]()).texts;
  const [english = {}, ...others] = await Promise.all(
    spokenIds.map(async (id) => (await fetchTexts[id][part]()).texts),
  );
  const out: Record<string, MessageTree> = {};
  for (const [namespace, tree] of Object.entries(english))
    out[namespace] = pseudoTree(
      tree,
      others.map((texts) => (texts as Readonly<Record<string, MessageTree>>)[namespace] ?? {}),
    );
  return out;
}
