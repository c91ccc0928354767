import { type ReactNode, use } from 'react';
import { useTranslation } from 'react-i18next';
import { countAllEmptyMailboxes } from '#cluster-view';
import { countAllAffectedUsers, lostUserMs } from '#domain/selectors';
import { formatNumber } from '#i18n';
import type { Session } from '#session';
import type { Game } from '../../game/game.ts';
import { useCompiledLevelTitle } from '../../game/level-text.ts';
import { useSessionValue, useThrottledWorld, useWorld } from '../../game/use-frame.ts';
import { type StatusTone, ToneIcon } from '../../shell/tone.tsx';
import { USER_MS_PER_MINUTE } from '../../shell/user-minutes.ts';
import { ClockControls } from './clock/clock-controls.tsx';
import { formatSimulatedClock, weekdayKey } from './clock-text.ts';
import { GameMenu } from './game-menu.tsx';
import { VisiblePanelsContext } from './gradual/visible-panels.ts';
import { HelpMenu } from './help/help-menu.tsx';
import { RisksButton } from './risks/risks-button.tsx';
import { RunEndedNotice } from './run-ended-notice.tsx';
import { SilenceAlarmButton } from './silence-alarm-button.tsx';
import { canUndo, UndoButton } from './undo.tsx';
import './top-bar.css';

/** Shows the clock, speed controls, score and menu. Only the readings follow the world, so the controls stay idle. */
export function TopBar({
  game,
  onHint,
  onHelp,
  onBriefing,
  onRestart,
}: {
  readonly game: Game;
  readonly onHint: () => void;
  readonly onHelp: () => void;
  readonly onBriefing: () => void;
  readonly onRestart: () => void;
}) {
  const { t } = useTranslation('room');
  const { session } = game;
  const { title, lang } = useCompiledLevelTitle(session.level);
  const visible = use(VisiblePanelsContext);
  const hasOutage = useSessionValue(session, (world) => countAllAffectedUsers(world) > 0);
  return (
    <header className="top" aria-label={t('play.topBar')} data-outage={hasOutage}>
      {visible.speed && <Clock session={session} />}
      {visible.speed && game.can.controls && <ClockControls game={game} />}
      {visible.outage && <Readings game={game} isBrief={!visible.all} />}
      {visible.all && (
        <p className="top-level" title={title} lang={lang}>
          {title}
        </p>
      )}
      <div className="top-actions">
        <SilenceAlarmButton session={session} />
        {canUndo(game) && <UndoButton game={game} />}
        <RunEndedNotice game={game} />
      </div>
      <HelpMenu game={game} onHint={onHint} onBriefing={onBriefing} onShortcuts={onHelp} />
      <GameMenu game={game} onRestart={onRestart} />
    </header>
  );
}

function Clock({ session }: { readonly session: Session }) {
  const { t } = useTranslation('common');
  const world = useThrottledWorld(session);
  return (
    <Metric label={t(`weekday.${weekdayKey(world)}`)} className="top-clock">
      {formatSimulatedClock(world)}
    </Metric>
  );
}

/** Shows the affected users, the score and the risks. Empty mailboxes count only while everyone has access. */
function Readings({ game, isBrief }: { readonly game: Game; readonly isBrief: boolean }) {
  const { t } = useTranslation('room');
  const { session, can } = game;
  const world = useThrottledWorld(session);
  const affected = countAllAffectedUsers(world);
  const empty = countAllEmptyMailboxes(world);
  const usersKey = affected === 0 && empty > 0 ? 'emptyMailboxes' : 'withoutMail';
  return (
    <div className="top-values">
      <Metric
        label={t(`play.${usersKey}`)}
        short={t(`play.short.${usersKey}`)}
        tone={affected > 0 ? 'alarm' : empty > 0 ? 'warning' : 'good'}
      >
        {formatNumber(affected || empty)}
      </Metric>
      {can.objectives && <Score session={session} />}
      {!isBrief && game.roles.lead && <RisksButton game={game} />}
    </div>
  );
}

/** Counts the downtime on every frame. */
function Score({ session }: { readonly session: Session }) {
  const { t } = useTranslation('room');
  return (
    <Metric label={t('play.lost')} short={t('play.short.lost')} unit={t('play.lostUnit')}>
      {formatNumber(lostUserMs(useWorld(session)) / USER_MS_PER_MINUTE)}
    </Metric>
  );
}

function Metric(props: {
  readonly label: string;
  /** A shorter label for narrow screens. */
  readonly short?: string;
  /** Follows the value. On a phone, it replaces the label to save space. */
  readonly unit?: string;
  readonly children: ReactNode;
  readonly tone?: StatusTone;
  readonly className?: string;
}) {
  const tone = props.tone ?? 'neutral';
  return (
    <dl className={`top-value ${props.className ?? ''}`}>
      <dt>
        <span className={props.short === undefined ? undefined : 'top-long'}>{props.label}</span>
        {props.short !== undefined && <span className="top-short">{props.short}</span>}
        {props.unit !== undefined && <span className="top-unit-label">{props.unit}</span>}
      </dt>
      <dd data-tone={tone}>
        <ToneIcon tone={tone} />
        {props.children}
        {props.unit !== undefined && <span className="top-unit"> {props.unit}</span>}
      </dd>
    </dl>
  );
}
