import { useCallback, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { DisconnectReason } from '#classroom';
import { loadTranslations } from '#i18n';
import { lazyView } from '#ui';
import { hrefOf } from '../../platform/routes/route.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { useServices } from '../../platform/services.ts';
import { useHiddenNavigation } from '../../shell/hidden-navigation.ts';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { NoticePage } from '../../shell/notice-page.tsx';
import { CoursePage } from './course-page.tsx';
import { JoinForm } from './join-form.tsx';
import { renderLtiLaunchPage } from './lti-launch.tsx';
import { abandonSeat, DEBRIEF_PAGE, type OpenSeatResult, openSeat } from './open-seat.ts';
import { SeatPages } from './seat-pages.tsx';
import './class.css';

/** The hosted exam screen, loaded on demand so that only candidates download the exam code and texts. */
const HostedExamScreen = lazyView(async () => {
  const [{ HostedExamScreen: screen }] = await Promise.all([
    import('../hosted-exam/hosted-exam-screen.tsx'),
    loadTranslations('practice'),
  ]);
  return screen;
});

/** How often to retry while waiting for a seat or for the server. */
const RETRY_MS = 2000;

interface TraineeClassScreenProps {
  readonly pin: string | null;
  /** The subroute within an exam session, or the debrief of a class. */
  readonly path: readonly string[];
}

/** The trainee's view of a class. LTI launches also redirect here, with a seat token or an error code. */
export function TraineeClassScreen({ pin, path }: TraineeClassScreenProps) {
  return renderLtiLaunchPage(pin) ?? <SeatView key={pin} pin={pin} path={path} />;
}

/** Shows the join form, a waiting page or the trainee's seat. */
function SeatView({ pin, path }: TraineeClassScreenProps) {
  const services = useServices();
  const [attempt, setAttempt] = useState(0);
  const [entry, setEntry] = useState<OpenSeatResult | null>(null);
  const enterAgain = useCallback(() => setAttempt((count) => count + 1), []);
  const onReopen = () => {
    setEntry(null);
    if (path.length > 0) navigate({ screen: 'class', pin }, 'replace');
    enterAgain();
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: changing `attempt` reopens the seat
  useEffect(() => {
    if (pin === null) return setEntry({ kind: 'join' });
    let isActive = true;
    let close = () => {};
    const onOver = (why: DisconnectReason) => isActive && setEntry({ kind: 'over', why });
    void openSeat(services, pin, onOver).then((found) => {
      if (found.kind === 'seat') close = found.open.close;
      if (isActive) setEntry(found);
      else close();
    });
    return () => {
      isActive = false;
      close();
    };
  }, [services, pin, attempt]);
  const isWaiting = entry?.kind === 'waits' || entry?.kind === 'noServer';
  useEffect(() => {
    if (!isWaiting) return;
    const timer = setInterval(enterAgain, RETRY_MS);
    return () => clearInterval(timer);
  }, [isWaiting, enterAgain]);
  const showsDebrief = path[0] === DEBRIEF_PAGE;
  useHiddenNavigation(!showsDebrief && (entry === null ? pin !== null : entry.kind === 'seat'));

  switch (entry?.kind) {
    case undefined:
      return <LoadingScreen />;
    case 'seat':
      return <SeatPages activeSeat={entry.open} showsDebrief={showsDebrief} onReopen={onReopen} />;
    case 'exam':
      return (
        <HostedExamScreen
          path={path}
          pin={pin ?? ''}
          token={entry.token}
          onSeatLost={() => setEntry({ kind: 'over', why: 'unknown' })}
          onNoServer={() => setEntry({ kind: 'noServer' })}
        />
      );
    case 'course':
      return <CoursePage pin={pin ?? ''} token={entry.token} onSeatLost={enterAgain} />;
    case 'join':
      return <JoinForm pin={pin} onJoined={enterAgain} />;
    case 'waits':
    case 'denied':
    case 'noServer':
      return (
        <Waiting
          kind={entry.kind}
          onOther={() => pin !== null && void abandonSeat(services, pin).then(enterAgain)}
        />
      );
    case 'over':
      return <DisconnectedPage why={entry.why} onHere={enterAgain} />;
  }
}

function Waiting({
  kind,
  onOther,
}: {
  readonly kind: 'waits' | 'denied' | 'noServer';
  readonly onOther: () => void;
}) {
  const { t } = useTranslation('class');
  return (
    <NoticePage
      tone="warning"
      title={t(`join.${kind}Title`)}
      actions={
        <button type="button" className="app-button" onClick={onOther}>
          {t('join.other')}
        </button>
      }
    >
      <p>{t(`join.${kind}`)}</p>
      <p role="status">{t(kind === 'denied' ? 'join.deniedHint' : 'join.asking')}</p>
    </NoticePage>
  );
}

function DisconnectedPage({ why, onHere }: { readonly why: DisconnectReason; readonly onHere: () => void }) {
  const { t } = useTranslation('class');
  return (
    <NoticePage
      tone="neutral"
      title={t(`over.${why}.title`)}
      actions={
        <>
          {why === 'elsewhere' && (
            <button type="button" className="app-button" data-kind="primary" onClick={onHere}>
              {t('over.here')}
            </button>
          )}
          {(why === 'unknown' || why === 'removed') && (
            <a className="app-button" href={hrefOf({ screen: 'class', pin: null })}>
              {t('over.join')}
            </a>
          )}
          {why === 'reload' && (
            <button
              type="button"
              className="app-button"
              data-kind="primary"
              onClick={() => location.reload()}
            >
              {t('over.reloadNow')}
            </button>
          )}
        </>
      }
    >
      <p>{t(`over.${why}.body`)}</p>
    </NoticePage>
  );
}
