import { useTranslation } from 'react-i18next';

/** A placeholder shown while a screen loads. */
export function LoadingScreen() {
  const { t } = useTranslation('app');
  return (
    <main className="app-screen app-loading" tabIndex={-1}>
      <p role="status">{t('shell.loading')}</p>
    </main>
  );
}
