import { useTranslation } from 'react-i18next';
import { Card } from '../shell/controls/card.tsx';
import { type Glossary, type GlossaryTerm, listSectionTerms } from '../shell/glossary/glossary.ts';
import { ReferenceList } from './reference-list.tsx';

/** The handbook page that lists every glossary term by subject. */
export function GlossaryArticle({ glossary }: { readonly glossary: Glossary }) {
  const { t, i18n } = useTranslation('glossary');
  return (
    <Card as="article" className="handbook-page" aria-labelledby="handbook-page">
      <h2 id="handbook-page" tabIndex={-1}>
        {t('title')}
      </h2>
      <p>{t('lead')}</p>
      {glossary.sections.map((section) => (
        <details key={section} className="handbook-terms" open>
          <summary>{t(`section.${section}`)}</summary>
          <TermList terms={listSectionTerms(glossary, section, i18n.language)} />
        </details>
      ))}
    </Card>
  );
}

/** Lists terms with their definitions. */
export function TermList({ terms }: { readonly terms: readonly GlossaryTerm[] }) {
  return (
    <ReferenceList entries={terms.map(({ name, definition }) => ({ heading: name, text: definition }))} />
  );
}
