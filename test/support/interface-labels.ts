import { readdirSync, readFileSync } from 'node:fs';

const root = new URL('../../', import.meta.url);

/** Matches a quoted interface label. */
const quoted = { en: /“([^”]+)”/g, de: /„([^“]+)“/g } as const;

/** Returns all interface strings without mnemonics or trailing ellipses. */
function readInterfaceLabels(language: keyof typeof quoted): ReadonlySet<string> {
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

const labels = { en: readInterfaceLabels('en'), de: readInterfaceLabels('de') };

/** Lists the labels that a text quotes and the interface does not contain. */
export const listUnknownLabels = (text: string, language: keyof typeof quoted): readonly string[] =>
  [...text.matchAll(quoted[language])]
    .map((match) => match[1] ?? '')
    .filter((name) => !labels[language].has(name));
