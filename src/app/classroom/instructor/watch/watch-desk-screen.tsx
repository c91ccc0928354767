import { useMemo, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { DeskView } from '#classroom';
import { type CompiledLevel, consoleIds } from '#levels';
import { getLevelActivity, type Session } from '#session';
import type { Game } from '../../../game/game.ts';
import { getLocalizedLevelText } from '../../../game/level-text.ts';
import { useSessionValue } from '../../../game/use-frame.ts';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { formatApiError } from '../../../platform/api/error-text.ts';
import { useRetry } from '../../../platform/api/use-polling.ts';
import { hrefOf } from '../../../platform/routes/route.ts';
import { useStore } from '../../../platform/store/external-store.ts';
import { DebriefView } from '../../../play/debrief/debrief-view.tsx';
import { GameScreen } from '../../../play/room/game-screen.tsx';
import { GameLayout } from '../../../play/room/room-screen.tsx';
import { CodeText } from '../../../shell/code-text.tsx';
import { ActionButton, LinkButton } from '../../../shell/controls/button.tsx';
import { LoadingScreen } from '../../../shell/loading-screen.tsx';
import { NoticePage } from '../../../shell/notice-page.tsx';
import { useResolvedValue } from '../../../shell/use-resolved-value.ts';
import { ContributionsCard } from '../../trainee/team/contributions-card.tsx';
import { DashboardLink, TeachLink } from '../controls/back-links.tsx';
import { useInstructorApi } from '../data/instructor-api.ts';
import { replaySeatAttempt } from '../data/seat-runs.ts';
import { WatchedYear, YearResult } from '../debrief/year-views.ts';
import { createWatchRequest, type WatchedDesk } from './watch-desk.ts';

interface SeatProps {
  readonly classId: string;
  readonly seatId: string;
}

/** Shows a trainee's desk live by replaying its log in the instructor's browser. */
export function WatchDeskScreen({ classId, seatId }: SeatProps) {
  const api = useInstructorApi();
  const request = useMemo(() => createWatchRequest(api, classId, seatId), [api, classId, seatId]);
  return (
    <GameScreen
      request={request}
      renderRefusal={({ problem }, { reopen }) => (
        <NoSeat problem={problem} classId={classId} onRetry={reopen} />
      )}
    >
      {(game, _actions, desk) => <LiveDesk game={game} desk={desk} classId={classId} />}
    </GameScreen>
  );
}

interface DeskProps {
  readonly game: Game;
  readonly desk: WatchedDesk;
  readonly classId: string;
}

function LiveDesk(props: DeskProps) {
  const problem = useStore(props.desk.problem);
  if (problem?.code === 'noSeat') return <NoSeat problem={problem} classId={props.classId} />;
  const { game, classId } = props;
  const aside = <WatchPanel {...props} problem={problem} />;
  const back = (
    <>
      <DashboardLink classId={classId} />
      <TeachLink settings={props.desk.seat.settings} />
    </>
  );
  if (getLevelActivity(game.session.level).layout === 'quarters')
    return <WatchedYear game={game} aside={aside} back={back} />;
  return <GameLayout game={game} onRestart={() => {}} aside={aside} />;
}

/** Explains why the desk cannot be shown, and links back to the dashboard. */
function NoSeat(props: {
  readonly problem: ApiError;
  readonly classId: string;
  /** Called after a delay if the server could not be reached. */
  readonly onRetry?: () => void;
}) {
  const { t } = useTranslation('class');
  const { problem, classId, onRetry } = props;
  // Each failure is retried once, because another call would interrupt the retry that is in progress.
  const retried = useRef<ApiError>(null);
  useRetry(problem.code === 'noServer', () => {
    if (retried.current !== problem) onRetry?.();
    retried.current = problem;
  });
  return (
    <NoticePage
      tone="warning"
      title={formatApiError(problem, t)}
      actions={<DashboardLink classId={classId} />}
    >
      {problem.code === 'noSeat' && <p>{t('follow.gone')}</p>}
    </NoticePage>
  );
}

function WatchPanel(props: DeskProps & { readonly problem: ApiError | null }) {
  const { t } = useTranslation('class');
  const { game, desk, classId, problem } = props;
  const { name } = desk.seat;
  const controlStatus = useStore(desk.keyboard.status);
  const hasControl = controlStatus === 'have';
  return (
    <section className="side-part class-strip" aria-label={t('follow.title', { name })}>
      <h2 className="app-eyebrow">{t('follow.title', { name })}</h2>
      <TraineeScreen view={useStore(desk.view)} level={game.session.level} />
      <RunVariants session={game.session} />
      <p role="status">{controlStatus !== 'own' && t(`follow.${controlStatus}`, { name })}</p>
      {hasControl && <p className="class-quiet">{t('follow.body')}</p>}
      <ApiErrorNotice problem={problem} />
      <div className="app-row">
        <ActionButton size="small" onPress={() => void desk.keyboard.setRequested(!hasControl)}>
          {t(hasControl ? 'follow.giveBack' : 'follow.ask')}
        </ActionButton>
        <DashboardLink classId={classId} size="small" />
        <TeachLink settings={desk.seat.settings} size="small" />
      </div>
    </section>
  );
}

/** Lists the variants that the trainee's seed selected. They are hidden at first, because they give away a case. */
function RunVariants({ session }: { readonly session: Session }) {
  const { t, i18n } = useTranslation('class');
  const { level } = session;
  const text = useSessionValue(session, (world) => getLocalizedLevelText(level, i18n.language, world));
  const variants = (level.drawn ?? []).flatMap((id) => text?.twists?.[id] ?? []);
  if (variants.length === 0) return null;
  return (
    <details>
      <summary>{t('follow.variants')}</summary>
      <ul lang={text?.lang}>
        {variants.map((variant) => (
          <li key={variant}>
            <CodeText text={variant} />
          </li>
        ))}
      </ul>
    </details>
  );
}

/** Names the screen that the trainee has open, including the server and its frontmost console. */
function TraineeScreen({
  view,
  level,
}: {
  readonly view: DeskView | undefined;
  readonly level: CompiledLevel;
}) {
  const { t } = useTranslation(['class', 'consoles-cluadmin']);
  if (view === undefined) return null;
  const describeServer = ({ node, tool }: Extract<DeskView, { kind: 'server' }>) => {
    const id = consoleIds.find((one) => one === tool);
    return id === undefined
      ? t('class:follow.view.desktop', { node })
      : t('class:follow.view.console', { node, tool: t(`consoles-cluadmin:desktop.console.${id}`) });
  };
  // A desk does not report which tab of a challenge is open.
  const room = ({ room: 'room', workbench: 'challenge', quarters: 'room' } as const)[
    getLevelActivity(level).layout
  ];
  return (
    <p>
      {t('class:follow.viewLabel')}{' '}
      <strong>
        {view.kind === 'server'
          ? describeServer(view)
          : t(`class:follow.view.${view.kind === 'room' ? room : view.kind}`)}
      </strong>
    </p>
  );
}

/** Shows the full debrief of one trainee's attempt. */
export function SeatDebrief({
  classId,
  seatId,
  attempt,
}: SeatProps & { readonly attempt: number | undefined }) {
  const { t } = useTranslation('class');
  const api = useInstructorApi();
  const replayed = useResolvedValue(() => replaySeatAttempt(api, seatId, attempt), `${seatId} ${attempt}`);
  if (replayed === null) return <LoadingScreen />;
  if (!replayed.ok) return <NoSeat problem={replayed.error} classId={classId} />;
  const { session, log } = replayed.value;
  const courseId = attempt === undefined ? undefined : log.seat.settings.parent?.courseId;
  const classView = attempt === undefined ? 'debrief' : 'desks';
  const view = courseId === undefined ? classView : 'course';
  const back = (
    <LinkButton kind="primary" href={hrefOf({ screen: 'trainer', classId: courseId ?? classId, view })}>
      {t(attempt === undefined ? 'follow.toAll' : 'attempts.back', { name: log.seat.name, attempt })}
    </LinkButton>
  );
  if (getLevelActivity(session.level).debrief === 'report')
    return <YearResult session={session} actions={back} />;
  return (
    <DebriefView mode="watch" session={session} back={back}>
      {log.members && <ContributionsCard session={session} members={log.members} />}
    </DebriefView>
  );
}
