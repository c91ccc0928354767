import { createGlossary, listSectionTerms } from '../src/app/shell/glossary/glossary.ts';
import de from '../src/i18n/locales/de/glossary.json' with { type: 'json' };
import en from '../src/i18n/locales/en/glossary.json' with { type: 'json' };

const MAX_LINE_LENGTH = 110;

const INTRODUCTION = `# Glossary

<!-- Generated from glossary.json by scripts/make-glossary.ts. Do not edit. -->

The handbook in the game contains this glossary in English and German. In a briefing, select an underlined
term to read its definition. On this page, the German term follows each definition in italics. Contributors
can find additional terms in [Terminology](../developers/terminology.md).`;

/** Renders the game's glossary as the contents of `docs/reference/glossary.md`. */
export function renderGlossaryPage(): string {
  const glossary = createGlossary(en);
  const germanNames = new Map(createGlossary(de).terms.map(({ id, name }) => [id, name]));
  const sections = glossary.sections.map((section) => {
    const items = listSectionTerms(glossary, section, 'en').map(({ id, name, definition }) =>
      wrapListItem(`- **${name}**: ${definition} *${germanNames.get(id)}*`),
    );
    return `## ${en.section[section]}\n\n${items.join('\n')}`;
  });
  return `${[INTRODUCTION, ...sections].join('\n\n')}\n`;
}

function wrapListItem(item: string): string {
  const lines = item.match(new RegExp(String.raw`\S.{0,${MAX_LINE_LENGTH - 3}}(?= |$)`, 'g')) ?? [];
  return lines.join('\n  ');
}
