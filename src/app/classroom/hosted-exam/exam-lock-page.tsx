import { useTranslation } from 'react-i18next';
import { usePolling } from '../../platform/api/use-polling.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { LinkButton } from '../../shell/controls/button.tsx';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { NoticePage } from '../../shell/notice-page.tsx';
import { refreshExamLocks } from './update-exam-locks.ts';

const POLL_MS = 5000;

/** Replaces a page that could reveal answers, until the hosted exams in this browser have ended. */
export function ExamLockPage() {
  const { t, i18n } = useTranslation('exam-session');
  const { examLocks } = useServices();
  const [last] = useStore(examLocks).toSorted((a, b) => b.endsAt - a.endsAt);
  // A lock outlives its exam if the exam's tab was closed, so the message waits for the first check.
  const { data: isChecked } = usePolling(null, () => refreshExamLocks(examLocks).then(() => true), POLL_MS);
  if (last === undefined || !isChecked) return <LoadingScreen />;
  const kind = last.isQuiz ? 'quiz' : 'exam';
  const time = new Date(last.endsAt).toLocaleTimeString(i18n.language, { timeStyle: 'short' });
  return (
    <NoticePage
      tone="warning"
      title={t(`lock.${kind}.title`)}
      actions={
        <LinkButton kind="primary" href={hrefOf({ screen: 'class', pin: last.pin })}>
          {t(`lock.${kind}.back`)}
        </LinkButton>
      }
    >
      <p>{t(`lock.${kind}.reason`)}</p>
      <p role="status">{t('lock.until', { time })}</p>
    </NoticePage>
  );
}
