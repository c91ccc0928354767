import { useCallback, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { DisconnectReason } from '#classroom';
import { lazyView } from '#ui';
import { closeGame } from '../../game/run-actor.ts';
import { usePolling, useRetry } from '../../platform/api/use-polling.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { useServices } from '../../platform/services.ts';
import { ActionButton, LinkButton } from '../../shell/controls/button.tsx';
import { useHeadingFocus } from '../../shell/heading-focus.ts';
import { useHiddenNavigation } from '../../shell/hidden-navigation.ts';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { NoticePage } from '../../shell/notice-page.tsx';
import { findRemainingCourse, type RemainingCourse } from './course-access.ts';
import { CoursePage } from './course-page.tsx';
import { type FoundSeat, findSeat } from './find-seat.ts';
import { cancelSeatRequest } from './join-class.ts';
import { JoinForm } from './join-form.tsx';
import { parseSlip } from './join-link.ts';
import { renderLtiLaunchPage } from './lti-launch.tsx';
import { SeatScreen } from './seat-pages.tsx';
import { DEBRIEF_PAGE } from './seat-request.ts';
import './class.css';

/** The hosted exam screen, loaded on demand so that only candidates download the exam code and texts. */
const HostedExamScreen = lazyView(
  async () => (await import('../hosted-exam/hosted-exam-screen.tsx')).HostedExamScreen,
);

const RESTORE_POLL_MS = 5000;

interface TraineeClassScreenProps {
  readonly pin: string | null;
  /** The subroute within an exam session, or the debrief of a class. */
  readonly path: readonly string[];
}

/** The trainee's view of a class. LTI launches also redirect here, with a seat token or an error code. */
export function TraineeClassScreen({ pin, path }: TraineeClassScreenProps) {
  const slip = parseSlip(location.hash);
  // Replacing the address removes the personal code from it.
  if (slip !== null)
    return (
      <JoinForm
        key={location.hash}
        pin={pin}
        slip={slip}
        onJoined={() => navigate({ screen: 'class', pin }, 'replace')}
      />
    );
  return renderLtiLaunchPage(pin) ?? <SeatView key={pin} pin={pin} path={path} />;
}

/** Shows the join form, a waiting page or the trainee's seat. */
function SeatView({ pin, path }: TraineeClassScreenProps) {
  const services = useServices();
  const [entry, setEntry] = useState<FoundSeat | null>(null);
  const lookUp = useCallback(async () => {
    if (pin === null) return setEntry({ kind: 'join' });
    // Save any open game first, because it may belong to this seat.
    await closeGame(services);
    setEntry(await findSeat(services.storage, pin));
  }, [services, pin]);
  const enterAgain = useCallback(() => void lookUp(), [lookUp]);
  useEffect(enterAgain, [enterAgain]);
  useRetry(entry?.kind === 'waits' || entry?.kind === 'noServer', lookUp);
  const showsDebrief = path[0] === DEBRIEF_PAGE;
  useHiddenNavigation(!showsDebrief && (entry === null ? pin !== null : entry.kind === 'lab'));

  switch (entry?.kind) {
    case undefined:
      return <LoadingScreen />;
    case 'lab':
      return <SeatScreen pin={pin ?? ''} lab={entry} showsDebrief={showsDebrief} onRefused={setEntry} />;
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
      return <JoinForm pin={pin} isSignedOut={entry.isSignedOut === true} onJoined={enterAgain} />;
    case 'waits':
    case 'denied':
    case 'noServer':
      return (
        <Waiting
          kind={entry.kind}
          number={entry.kind === 'waits' ? entry.number : ''}
          onOther={() => pin !== null && void cancelSeatRequest(services.storage, pin).then(enterAgain)}
        />
      );
    case 'over':
      return pin !== null && (entry.why === 'removed' || entry.why === 'unknown') ? (
        <LostSeatPage pin={pin} why={entry.why} onHere={enterAgain} />
      ) : (
        <DisconnectedPage why={entry.why} onHere={enterAgain} />
      );
  }
}

function Waiting({
  kind,
  number,
  onOther,
}: {
  readonly kind: 'waits' | 'denied' | 'noServer';
  readonly number: string;
  readonly onOther: () => void;
}) {
  const { t } = useTranslation('class');
  useHeadingFocus(kind);
  return (
    <NoticePage
      tone="warning"
      title={t(`join.${kind}Title`)}
      problem={kind === 'noServer' ? { error: 'The class server cannot be reached' } : undefined}
      actions={kind !== 'noServer' && <ActionButton onPress={onOther}>{t('join.other')}</ActionButton>}
    >
      {number !== '' && <p className="class-request-number">{t('join.number', { number })}</p>}
      <p>{t(`join.${kind}`)}</p>
      <p role="status">{t(kind === 'denied' ? 'join.deniedHint' : 'join.asking')}</p>
    </NoticePage>
  );
}

interface DisconnectedPageProps {
  readonly why: DisconnectReason;
  readonly onHere: () => void;
}

/** Keeps a course's status current, because the instructor can restore what they have removed. */
const getRestorePollMs = (course: RemainingCourse | null | undefined) =>
  course === null ? 0 : RESTORE_POLL_MS;

/** Leads a trainee who has lost only their seat in one activity back to their course. */
function LostSeatPage({ pin, ...props }: DisconnectedPageProps & { readonly pin: string }) {
  const { t } = useTranslation('class');
  const services = useServices();
  const { data: course } = usePolling<RemainingCourse | null>(
    pin,
    async (previous = null) => (await findRemainingCourse(services, pin)) ?? previous,
    getRestorePollMs,
  );
  if (course === undefined) return <LoadingScreen />;
  if (course === null) return <DisconnectedPage {...props} />;
  return (
    <NoticePage
      tone="neutral"
      title={t(`over.${course.status}.title`)}
      actions={
        <LinkButton kind="primary" href={hrefOf({ screen: 'class', pin: course.pin })}>
          {t('course.return')}
        </LinkButton>
      }
    >
      <p role="status">{t(`over.${course.status}.body`)}</p>
    </NoticePage>
  );
}

function DisconnectedPage({ why, onHere }: DisconnectedPageProps) {
  const { t } = useTranslation('class');
  return (
    <NoticePage
      tone="neutral"
      title={t(`over.${why}.title`)}
      actions={
        <>
          {why === 'elsewhere' && (
            <ActionButton kind="primary" onPress={onHere}>
              {t('over.here')}
            </ActionButton>
          )}
          {(why === 'unknown' || why === 'removed') && (
            <LinkButton href={hrefOf({ screen: 'class', pin: null })}>{t('over.join')}</LinkButton>
          )}
          {why === 'reload' && (
            <ActionButton kind="primary" onPress={() => location.reload()}>
              {t('over.reloadNow')}
            </ActionButton>
          )}
        </>
      }
    >
      <p>{t(`over.${why}.body`)}</p>
    </NoticePage>
  );
}
