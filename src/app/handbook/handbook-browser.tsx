import { useEffect, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { translate } from '#i18n';
import { HandbookArticle } from './handbook-article.tsx';
import { PageLink } from './page-link.tsx';
import { handbookPages, type PageId } from './pages.ts';
import { buildSearchIndex, searchHandbook } from './search.ts';
import './handbook.css';

/** The handbook's search box, current page and table of contents. */
export function HandbookBrowser({ page }: { readonly page: string | null }) {
  const { t } = useTranslation('handbook');
  // biome-ignore lint/correctness/useExhaustiveDependencies: `t` changes when the language changes
  const index = useMemo(() => buildSearchIndex(translate), [t]);
  const [query, setQuery] = useState('');
  const shown = handbookPages.find(({ id }) => id === page);
  const hits = query.trim() === '' ? null : searchHandbook(query, index);
  const count = (hits ?? handbookPages).length;
  const root = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (shown === undefined) return;
    // Wait one frame, because a dialog must be open before its content can receive focus.
    const frame = requestAnimationFrame(() =>
      root.current?.querySelector<HTMLElement>('article h2')?.focus(),
    );
    return () => cancelAnimationFrame(frame);
  }, [shown]);
  return (
    <div className="handbook-book" ref={root} data-page={shown?.id}>
      <search className="handbook-search">
        <label>
          {t('search')}{' '}
          <input
            type="search"
            value={query}
            placeholder={t('searchHint')}
            onChange={(event) => setQuery(event.target.value)}
          />
        </label>
        <p role="status" className="handbook-aside">
          {count === 0 ? t('none') : t('count', { count })}
        </p>
        {hits !== null && (
          <ul>
            {hits.map(({ id, sentence, isModern }) => (
              <li key={id}>
                <PageLink id={id} isCurrent={id === page} />
                <p className="handbook-aside">
                  {isModern && <strong className="handbook-modern">{t('modern')}</strong>} {sentence}
                </p>
              </li>
            ))}
          </ul>
        )}
      </search>
      {shown !== undefined && <HandbookArticle page={shown} />}
      {shown === undefined && page !== null && <p className="app-notice">{t('unknown', { page })}</p>}
      {hits === null && <Contents current={shown?.id} />}
    </div>
  );
}

const sections = [...new Set(handbookPages.map(({ section }) => section))];

function Contents({ current }: { readonly current: PageId | undefined }) {
  const { t } = useTranslation('handbook');
  return (
    <nav className="handbook-contents" aria-label={t('all')}>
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
