import { useTranslation } from 'react-i18next';
import { HandbookBrowser } from './handbook-browser.tsx';

/** The handbook as a standalone screen with its own route. */
export function HandbookScreen({ page }: { readonly page: string | null }) {
  const { t } = useTranslation('handbook');
  return (
    <div className="app-screen">
      <main className="app-page handbook" id="main" tabIndex={-1}>
        <header className="app-page-header">
          <h1>{t('title')}</h1>
        </header>
        {page === null && <p className="app-text">{t('lead')}</p>}
        <HandbookBrowser page={page} />
      </main>
    </div>
  );
}
