import { useTranslation } from 'react-i18next';
import type { Session } from '#session';
import { useThrottledWorld } from '../../game/use-frame.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { Message } from './message.tsx';
import { currentNoticeStore, type Notice } from './notices.ts';

/** Holds a game screen's messages, and shows the current notice as one of them. */
export function MessageLayer({ session }: { readonly session: Session }) {
  const notice = useStore(currentNoticeStore);
  return (
    <>
      <div className="message-layer" />
      {notice !== null && <NoticeMessage key={notice.id} notice={notice} session={session} />}
    </>
  );
}

function NoticeMessage({ notice, session }: { readonly notice: Notice; readonly session: Session }) {
  const { t } = useTranslation('room');
  const world = useThrottledWorld(session);
  if (notice.holds?.(world) === false) return null;
  return (
    <Message
      className="answer"
      kind={notice.kind}
      label={t('play.notice')}
      onDismiss={() => currentNoticeStore.set(null)}
    >
      {notice.text}
    </Message>
  );
}
