import { useTranslation } from 'react-i18next';
import { hrefOf } from '../routes/route.ts';
import { HandbookBrowser } from './handbook-browser.tsx';

/** The handbook as a standalone screen with its own route. */
export function HandbookScreen({ page }: { readonly page: string | null }) {
  const { t } = useTranslation(['handbook', 'app']);
  return (
    <div className="app-screen">
      <main className="app-page handbook" id="main" tabIndex={-1}>
        <header className="app-page-header">
          <h1>{t('handbook:title')}</h1>
          <a className="app-button" href={hrefOf({ screen: 'course', unknown: null })}>
            {t('app:course.title')}
          </a>
        </header>
        {page === null && <p className="app-text">{t('handbook:lead')}</p>}
        <HandbookBrowser page={page} />
      </main>
    </div>
  );
}
