import { readdirSync, readFileSync } from 'node:fs';
import { type ContentLanguageId, contentLanguageIds } from '#i18n/languages';

const root = new URL('../../', import.meta.url);

/** Matches a quoted interface label. */
const quoted = { en: /“([^”]+)”/g, de: /„([^“]+)“/g } satisfies Record<ContentLanguageId, RegExp>;

/** Returns all interface strings without mnemonics or trailing ellipses. */
function readInterfaceLabels(language: ContentLanguageId): ReadonlySet<string> {
  const folder = new URL(`src/i18n/locales/${language}/`, root);
  const files = readdirSync(folder).filter((name) =>
    /^(consoles-.*|app|challenge|room|ui|common)\.json$/.test(name),
  );
  const found = new Set<string>();
  const add = (value: unknown): void => {
    if (typeof value === 'string') found.add(value.replace(/&|(?:\.\.\.|…)$/g, '').trim());
    else for (const inner of Object.values(value as object)) add(inner);
  };
  for (const file of files) add(JSON.parse(readFileSync(new URL(file, folder), 'utf8')));
  return found;
}

const labels = new Map(contentLanguageIds.map((language) => [language, readInterfaceLabels(language)]));

/** Lists the labels that a text quotes and the interface does not contain. */
export const listUnknownLabels = (text: string, language: ContentLanguageId): readonly string[] =>
  [...text.matchAll(quoted[language])]
    .map((match) => match[1] ?? '')
    .filter((name) => !labels.get(language)?.has(name));
