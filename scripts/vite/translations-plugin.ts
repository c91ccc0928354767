import { fileURLToPath } from 'node:url';
import type { Plugin } from 'vite';
import { translatedLanguageIds } from '../../src/i18n/languages.ts';
import { chunkByNamespace, type TranslationChunkName } from '../../src/i18n/text-parts.ts';

const MODULE = 'virtual:texts';
const RESOLVED = '\0';
/** The last path segment becomes the chunk name, such as `de-shell`. */
const PART_MODULE = /^\0virtual:texts\/([a-z]+)-([a-z]+)$/;

/**
 * Provides `virtual:texts`, which loads translations for every configured language. Namespaces are grouped
 * into one chunk per language and part, so a screen waits for one file instead of twenty.
 */
export function translationsPlugin(): Plugin {
  return {
    name: 'cluster-room-texts',
    resolveId: {
      filter: { id: /^virtual:texts(?:\/|$)/ },
      handler: (id) => RESOLVED + id,
    },
    load: {
      filter: { id: /^\0virtual:texts(?:\/|$)/ },
      handler(id) {
        const [, language, part] = PART_MODULE.exec(id) ?? [];
        return language === undefined || part === undefined ? indexModule() : partModule(language, part);
      },
    },
  };
}

function indexModule(): string {
  const parts = [...new Set<TranslationChunkName>(Object.values(chunkByNamespace))];
  const rows = translatedLanguageIds.map((language) => {
    const loaders = parts.map((part) => `${part}: () => import('${MODULE}/${language}-${part}')`);
    return `  ${language}: { ${loaders.join(', ')} },`;
  });
  return ['export const fetchTexts = {', ...rows, '};'].join('\n');
}

function partModule(language: string, part: string): string {
  const names = Object.entries(chunkByNamespace).flatMap(([name, itsPart]) =>
    itsPart === part ? [name] : [],
  );
  const files = names.map((name) => fileOf(language, name));
  const fields = names.map((name, index) => `'${name}': texts${index}`);
  return [
    ...files.map((file, index) => `import texts${index} from ${JSON.stringify(file)};`),
    `export const texts = { ${fields.join(', ')} };`,
  ].join('\n');
}

function fileOf(language: string, name: string): string {
  const url = new URL(`../../src/i18n/locales/${language}/${name}.json`, import.meta.url);
  // Module IDs use forward slashes on every platform.
  return fileURLToPath(url).replaceAll('\\', '/');
}
