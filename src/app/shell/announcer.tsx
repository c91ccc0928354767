import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { announcementQueueStore, summarizeAnnouncements } from './announcements.ts';

/** How long to collect messages before announcing them together. */
const BATCH_DELAY_MS = 700;

/** The shared ARIA live region. For a burst of messages, it announces the first few and a count. */
export function Announcer() {
  const { t } = useTranslation('app');
  const [spoken, setSpoken] = useState('');
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const flush = () => {
      timer = undefined;
      const { texts, more } = summarizeAnnouncements(announcementQueueStore.get());
      announcementQueueStore.set([]);
      const all = more > 0 ? [...texts, t('shell.moreMessages', { count: more })] : texts;
      setSpoken(all.join(' '));
    };
    const scheduleFlush = () => {
      if (timer === undefined && announcementQueueStore.get().length > 0)
        timer = setTimeout(flush, BATCH_DELAY_MS);
    };
    scheduleFlush();
    const stop = announcementQueueStore.subscribe(scheduleFlush);
    return () => {
      stop();
      clearTimeout(timer);
    };
  }, [t]);
  return (
    // An open menu makes the rest of the page inert, except for the top layer.
    <div className="u-hidden" role="status" aria-live="polite" data-react-aria-top-layer="true">
      {spoken}
    </div>
  );
}
