import { useEffect, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { translate } from '#i18n';
import { InputField } from '../shell/controls/field.tsx';
import { searchGlossary } from '../shell/glossary/search-glossary.ts';
import { useGlossary } from '../shell/glossary/use-glossary.ts';
import { GlossaryArticle, TermList } from './glossary-article.tsx';
import { HandbookArticle } from './handbook-article.tsx';
import { type LinkTarget, PageLink } from './page-link.tsx';
import { handbookPages } from './pages.ts';
import { buildSearchIndex, type SearchHit, searchHandbook } from './search.ts';
import './handbook.css';

/** Limits the definitions above the search results, so that the pages stay in view. */
const MAX_TERMS = 3;

/** The handbook's search box, current page and table of contents. */
export function HandbookBrowser({ page }: { readonly page: string | null }) {
  const { t } = useTranslation('handbook');
  // biome-ignore lint/correctness/useExhaustiveDependencies: `t` changes when the language changes
  const index = useMemo(() => buildSearchIndex(translate), [t]);
  const [query, setQuery] = useState('');
  const glossary = useGlossary();
  const topic = handbookPages.find(({ id }) => id === page);
  const shown = page === 'glossary' ? page : topic?.id;
  const terms = glossary === null ? [] : searchGlossary(query, glossary).slice(0, MAX_TERMS);
  const hits = query.trim() === '' ? null : searchHandbook(query, index);
  const count = (hits ?? handbookPages).length;
  const counts = [
    ...(terms.length > 0 ? [t('termCount', { count: terms.length })] : []),
    ...(count > 0 ? [t('count', { count })] : []),
  ];
  const root = useRef<HTMLDivElement>(null);
  /** The entry of the search result whose page is being opened. */
  const pendingEntry = useRef<string>(undefined);
  useEffect(() => {
    if (shown === undefined) return;
    // Wait one frame, because a dialog must be open before its content can receive focus.
    const frame = requestAnimationFrame(() => {
      focusArticle(root.current, pendingEntry.current);
      pendingEntry.current = undefined;
    });
    return () => cancelAnimationFrame(frame);
  }, [shown]);
  const openHit = ({ id, entry }: SearchHit) => {
    if (id === shown) focusArticle(root.current, entry);
    else pendingEntry.current = entry;
  };
  return (
    <div className="handbook-book" ref={root} data-page={shown}>
      <search className="handbook-search">
        <InputField
          label={t('search')}
          type="search"
          value={query}
          placeholder={t('searchHint')}
          onChange={setQuery}
        />
        <p role="status" className="handbook-aside">
          {counts.join(', ') || t('none')}
        </p>
        <TermList terms={terms} />
        {hits !== null && (
          <ul>
            {hits.map((hit) => (
              <li key={hit.id}>
                <PageLink id={hit.id} isCurrent={hit.id === page} onOpen={() => openHit(hit)} />
                <p className="handbook-aside">
                  {hit.isModern && <strong className="handbook-modern">{t('modern')}</strong>} {hit.sentence}
                </p>
              </li>
            ))}
          </ul>
        )}
      </search>
      {topic !== undefined && <HandbookArticle page={topic} />}
      {shown === 'glossary' && glossary !== null && <GlossaryArticle glossary={glossary} />}
      {shown === undefined && page !== null && <p className="app-notice">{t('unknown', { page })}</p>}
      {hits === null && <Contents current={shown} />}
    </div>
  );
}

/** Moves the focus to the reference entry with this heading, or else to the page's title. */
function focusArticle(root: HTMLElement | null, heading: string | undefined): void {
  const entries = [...(root?.querySelectorAll<HTMLElement>('article dt') ?? [])];
  const entry = entries.find(({ textContent }) => textContent === heading);
  (entry ?? root?.querySelector<HTMLElement>('article h2'))?.focus();
  entry?.parentElement?.scrollIntoView({ block: 'center' });
}

const sections = [...new Set(handbookPages.map(({ section }) => section))];

function Contents({ current }: { readonly current: LinkTarget | undefined }) {
  const { t } = useTranslation('handbook');
  return (
    <nav className="handbook-contents" aria-label={t('all')}>
      <PageLink id="glossary" isCurrent={current === 'glossary'} />
      {sections.map((section) => {
        const sectionPages = handbookPages.filter((one) => one.section === section);
        return (
          <details
            key={section}
            open={current === undefined || sectionPages.some(({ id }) => id === current)}
          >
            <summary>{t(`section.${section}`)}</summary>
            <ul>
              {sectionPages.map(({ id }) => (
                <li key={id}>
                  <PageLink id={id} isCurrent={id === current} />
                </li>
              ))}
            </ul>
          </details>
        );
      })}
    </nav>
  );
}
