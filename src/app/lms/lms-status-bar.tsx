import { createRoot } from 'react-dom/client';
import { useTranslation } from 'react-i18next';
import { useStore } from '../store/external-store.ts';
import { lmsStatusStore } from './lms-status.ts';
import './lms.css';

/** Shows whether the LMS has received the result. */
function LmsStatusBar() {
  const { t } = useTranslation('lms');
  const { line, isLong, isForeign } = useStore(lmsStatusStore);
  return (
    <section aria-label={t('title')}>
      <p role="status" data-line={line}>
        {t(line)} {isLong && line !== 'none' && t('long')} {isForeign && t('foreign')}
      </p>
    </section>
  );
}

/** Inserts the status bar above the game, which fills the remaining height. */
export function mountLmsStatusBar(): void {
  const container = document.createElement('div');
  container.className = 'lms-strip';
  document.body.prepend(container);
  new ResizeObserver(() => {
    document.documentElement.style.setProperty('--lms-strip', `${container.offsetHeight}px`);
  }).observe(container);
  createRoot(container).render(<LmsStatusBar />);
}
