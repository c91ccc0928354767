import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Result } from '#kernel';
import type { Refused } from '../api/ask-server.ts';
import { errorText } from '../api/error-text.ts';
import { DebriefView } from '../debrief/debrief-view.tsx';
import { RoomScreen } from '../play/room-screen.tsx';
import { hrefOf } from '../routes/route.ts';
import { useServices } from '../services/services.ts';
import { Loading } from '../shell/loading.tsx';
import { NoticePage } from '../shell/notice-page.tsx';
import { usePromise } from '../shell/use-promise.ts';
import { useStore } from '../store/external-store.ts';
import { type Followed, followDesk } from './follow.ts';
import { liveSeat } from './seat-runs.ts';
import { useTrainerLink } from './trainer-link.ts';

const ASK_AGAIN_MS = 2000;

interface SeatPlace {
  readonly classId: string;
  readonly seatId: string;
}

/** Shows a trainee's desk live by replaying its log in the instructor's browser. */
export function FollowDesk({ classId, seatId }: SeatPlace) {
  const services = useServices();
  const ask = useTrainerLink();
  const [found, setFound] = useState<Result<Followed, Refused> | null>(null);
  useEffect(() => {
    let isWanted = true;
    let stop = () => {};
    const look = async () => {
      const next = await followDesk(services, ask, classId, seatId);
      if (next.ok) stop = next.value.stop;
      else if (next.error.code === 'noServer') {
        const timer = setTimeout(() => void look(), ASK_AGAIN_MS);
        stop = () => clearTimeout(timer);
      }
      if (isWanted) setFound(next);
      else stop();
    };
    void look();
    return () => {
      isWanted = false;
      stop();
    };
  }, [services, ask, classId, seatId]);
  if (found === null) return <Loading />;
  if (!found.ok) return <NoSeat problem={found.error} classId={classId} />;
  return <Following followed={found.value} classId={classId} />;
}

function Following({ followed, classId }: { readonly followed: Followed; readonly classId: string }) {
  const problem = useStore(followed.problem);
  if (problem?.code === 'noSeat') return <NoSeat problem={problem} classId={classId} />;
  return (
    <RoomScreen
      game={followed.game}
      onRestart={() => {}}
      aside={<FollowStrip followed={followed} classId={classId} problem={problem} />}
    />
  );
}

/** Explains why the desk cannot be shown, and links back to the dashboard. */
function NoSeat({ problem, classId }: { readonly problem: Refused; readonly classId: string }) {
  const { t } = useTranslation('class');
  return (
    <NoticePage tone="warning" title={errorText(problem, t)} actions={<ToAll classId={classId} />}>
      {problem.code === 'noSeat' && <p>{t('follow.gone')}</p>}
    </NoticePage>
  );
}

function ToAll({ classId, size }: { readonly classId: string; readonly size?: 'small' }) {
  const { t } = useTranslation('class');
  return (
    <a className="app-button" data-size={size} href={hrefOf({ screen: 'trainer', classId, view: 'desks' })}>
      {t('follow.back')}
    </a>
  );
}

function FollowStrip(props: {
  readonly followed: Followed;
  readonly classId: string;
  readonly problem: Refused | null;
}) {
  const { t } = useTranslation('class');
  const { followed, classId, problem } = props;
  const { name } = followed.seat;
  const lending = useStore(followed.keyboard.lending);
  const isLent = lending === 'have';
  return (
    <section className="side-part class-strip" aria-label={t('follow.title', { name })}>
      <h2 className="app-eyebrow">{t('follow.title', { name })}</h2>
      <p role="status">{lending !== 'own' && t(`follow.${lending}`, { name })}</p>
      {isLent && <p className="class-quiet">{t('follow.body')}</p>}
      {problem !== null && (
        <p className="app-notice" data-kind="error" role="alert">
          {errorText(problem, t)}
        </p>
      )}
      <div className="app-row">
        <button
          type="button"
          className="app-button"
          data-size="small"
          onClick={() => void followed.keyboard.lend(!isLent)}
        >
          {t(isLent ? 'follow.giveBack' : 'follow.ask')}
        </button>
        <ToAll classId={classId} size="small" />
      </div>
    </section>
  );
}

/** Shows the full debrief of one trainee's attempt. */
export function SeatDebrief({
  classId,
  seatId,
  attempt,
}: SeatPlace & { readonly attempt: number | undefined }) {
  const { t } = useTranslation('class');
  const ask = useTrainerLink();
  const lived = usePromise(() => liveSeat(ask, seatId, attempt), `${seatId} ${attempt}`);
  if (lived === null) return <Loading />;
  if (!lived.ok) return <NoSeat problem={lived.error} classId={classId} />;
  const { session, log } = lived.value;
  const back = (
    <a
      className="app-button"
      data-kind="primary"
      href={hrefOf({ screen: 'trainer', classId, view: attempt === undefined ? 'debrief' : 'desks' })}
    >
      {t(attempt === undefined ? 'follow.toAll' : 'attempts.back', { name: log.seat.name, attempt })}
    </a>
  );
  return <DebriefView session={session} back={back} />;
}
