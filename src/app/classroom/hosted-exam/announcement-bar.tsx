import { useTranslation } from 'react-i18next';
import { useStore } from '../../platform/store/external-store.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { TopLayer } from '../../shell/top-layer.tsx';
import type { HostedExamClient } from './hosted-exam-client.ts';

/** Shows the instructor's announcements above every exam page until the candidate dismisses them. */
export function AnnouncementBar({ client }: { readonly client: HostedExamClient }) {
  const { t, i18n } = useTranslation('exam-session');
  const { now, dismissed = 0 } = useStore(client.record);
  const unread = now.session?.announcements.filter(({ id }) => id > dismissed).toReversed() ?? [];
  const [latest] = unread;
  if (latest === undefined) return null;
  const dismiss = (button: Element) => {
    if (document.activeElement === button) document.getElementById('main')?.focus({ preventScroll: true });
    void client.dismissAnnouncements(latest.id);
  };
  return (
    <TopLayer className="class-banner exam-announcements">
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
          <ActionButton
            size="small"
            kind="primary"
            // A click must not take the focus from the field in which the candidate is typing.
            preventFocusOnPress
            onPress={({ target }) => dismiss(target)}
          >
            {t('announce.dismiss')}
          </ActionButton>
        </div>
      </section>
    </TopLayer>
  );
}
