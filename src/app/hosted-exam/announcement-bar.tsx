import { useTranslation } from 'react-i18next';
import { useStore } from '../store/external-store.ts';
import type { HostedExamClient } from './hosted-exam-client.ts';

const HEIGHT_PROPERTY = '--exam-announcements';

/** Publishes the bar's height, so that a lab can fill the rest of the window. */
function publishHeight(bar: HTMLElement): () => void {
  const { style } = document.documentElement;
  const observer = new ResizeObserver(() => style.setProperty(HEIGHT_PROPERTY, `${bar.offsetHeight}px`));
  observer.observe(bar);
  return () => {
    observer.disconnect();
    style.removeProperty(HEIGHT_PROPERTY);
  };
}

/** Shows the instructor's announcements above every exam page until the candidate dismisses them. */
export function AnnouncementBar({ client }: { readonly client: HostedExamClient }) {
  const { t, i18n } = useTranslation('exam-session');
  const { now, dismissed = [] } = useStore(client.record);
  const unread = now.session?.announcements.filter(({ id }) => !dismissed.includes(id)) ?? [];
  if (unread.length === 0) return null;
  const dismiss = (id: number) => {
    void client.dismissAnnouncement(id);
    document.getElementById('main')?.focus({ preventScroll: true });
  };
  return (
    <section className="exam-announcements" aria-label={t('announce.list')} ref={publishHeight}>
      {unread.toReversed().map(({ id, at, text }) => (
        <div key={id}>
          <p role="alert" id={`announcement-${id}`}>
            <strong>
              {t('announce.from', {
                time: new Date(at).toLocaleTimeString(i18n.language, { timeStyle: 'short' }),
              })}
            </strong>{' '}
            {text}
          </p>
          <button
            type="button"
            className="app-button"
            data-size="small"
            aria-describedby={`announcement-${id}`}
            onClick={() => dismiss(id)}
          >
            {t('announce.dismiss')}
          </button>
        </div>
      ))}
    </section>
  );
}
