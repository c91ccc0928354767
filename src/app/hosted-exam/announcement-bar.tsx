import { useTranslation } from 'react-i18next';
import { useStore } from '../store/external-store.ts';
import type { HostedExamClient } from './hosted-exam-client.ts';

const HEIGHT_PROPERTY = '--banner-height';

/** Makes the page and its dialogs leave room for the bar. */
function reserveHeight(bar: HTMLElement | null): (() => void) | undefined {
  if (bar === null) return undefined;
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
  const { now, dismissed = 0 } = useStore(client.record);
  const unread = now.session?.announcements.filter(({ id }) => id > dismissed).toReversed() ?? [];
  const [latest] = unread;
  if (latest === undefined) return null;
  const dismiss = (button: HTMLElement) => {
    if (document.activeElement === button) document.getElementById('main')?.focus({ preventScroll: true });
    void client.dismissAnnouncements(latest.id);
  };
  return (
    <div className="class-banner exam-announcements" ref={reserveHeight}>
      <section aria-label={t('announce.list')}>
        <div className="class-banner-row">
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable regions must be keyboard focusable */}
          <div className="class-banner-text" role="alert" tabIndex={0}>
            {unread.map(({ id, at, text }) => (
              <p key={id}>
                <strong>
                  {t('announce.from', {
                    time: new Date(at).toLocaleTimeString(i18n.language, { timeStyle: 'short' }),
                  })}
                </strong>{' '}
                {text}
              </p>
            ))}
          </div>
          <button
            type="button"
            className="app-button"
            data-size="small"
            data-kind="primary"
            // A click must not take the focus from the field in which the candidate is typing.
            onMouseDown={(event) => event.preventDefault()}
            onClick={({ currentTarget }) => dismiss(currentTarget)}
          >
            {t('announce.dismiss')}
          </button>
        </div>
      </section>
    </div>
  );
}
