import { createRoot } from 'react-dom/client';
import { useTranslation } from 'react-i18next';
import { useStore } from '../store/external-store.ts';
import { lmsNews } from './lms-news.ts';
import './lms.css';

/** Shows whether the LMS has received the result. */
function LmsStrip() {
  const { t } = useTranslation('lms');
  const { line, isLong, isForeign } = useStore(lmsNews);
  return (
    <section aria-label={t('title')}>
      <p role="status" data-line={line}>
        {t(line)} {isLong && line !== 'none' && t('long')} {isForeign && t('foreign')}
      </p>
    </section>
  );
}

/** Inserts the status bar above the game, which fills the remaining height. */
export function mountStrip(): void {
  const place = document.createElement('div');
  place.className = 'lms-strip';
  document.body.prepend(place);
  new ResizeObserver(() => {
    document.documentElement.style.setProperty('--lms-strip', `${place.offsetHeight}px`);
  }).observe(place);
  createRoot(place).render(<LmsStrip />);
}
