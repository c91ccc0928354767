import { useTranslation } from 'react-i18next';

/** Lists the sandbox designs. */
export function DesignListScreen() {
  const { t } = useTranslation('sandbox');
  return (
    <main id="main" tabIndex={-1}>
      <h1>{t('title')}</h1>
    </main>
  );
}
