import { createGlossary, listSectionTerms } from '../../src/app/shell/glossary/glossary.ts';
import de from '../../src/i18n/locales/de/glossary.json' with { type: 'json' };
import en from '../../src/i18n/locales/en/glossary.json' with { type: 'json' };
import { type GeneratedPage, joinBlocks, wrapLine } from './markdown.ts';

function renderTerms(): string {
  const glossary = createGlossary(en);
  const germanNames = new Map(createGlossary(de).terms.map(({ id, name }) => [id, name]));
  const sections = glossary.sections.map((section) => {
    const items = listSectionTerms(glossary, section, 'en').map(({ id, name, definition }) =>
      wrapLine(`- **${name}**: ${definition} *${germanNames.get(id)}*`, '  '),
    );
    return joinBlocks(`## ${en.section[section]}`, items.join('\n'));
  });
  return joinBlocks(...sections);
}

export const glossaryPage: GeneratedPage = {
  title: 'Glossary',
  source: 'glossary.json in each locale',
  introduction:
    'The handbook in the game contains this glossary in English and German. On this page, the German term follows each definition in italics. Contributors can find additional terms in [Terminology](../../developers/terminology.md).',
  renderBody: renderTerms,
};
