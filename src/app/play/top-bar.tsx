import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { countAllEmptyMailboxes } from '#cluster-view';
import { getSlaCreditBand } from '#domain';
import {
  availabilityOverHorizon,
  countAllAffectedUsers,
  hasMailServiceStarted,
  listReportedRisks,
  lostUserMs,
} from '#domain/selectors';
import { formatNumber, formatPercent } from '#i18n';
import { type StatusTone, ToneIcon } from '#ui';
import type { Game } from '../game/game.ts';
import { useCompiledLevelTitle } from '../game/level-text.ts';
import { useWorld } from '../game/use-frame.ts';
import { USER_MS_PER_MINUTE } from '../shell/user-minutes.ts';
import { formatSimulatedClock, weekdayKey } from './clock-text.ts';
import { FullScreenButton } from './full-screen-button.tsx';
import { GameMenu } from './game-menu.tsx';
import { RunEndedNotice } from './run-ended-notice.tsx';
import { SpeedControl } from './speed-control.tsx';
import { UndoButton } from './undo.tsx';
import './top-bar.css';

/** Shows the clock, speed controls, score and menu. */
export function TopBar({
  game,
  onHelp,
  onBriefing,
  onRestart,
}: {
  readonly game: Game;
  readonly onHelp: () => void;
  readonly onBriefing: () => void;
  readonly onRestart: () => void;
}) {
  const { t } = useTranslation(['room', 'common']);
  const { session } = game;
  const world = useWorld(session);
  const title = useCompiledLevelTitle(session.level);
  const affected = countAllAffectedUsers(world);
  const empty = countAllEmptyMailboxes(world);
  const lost = lostUserMs(world) / USER_MS_PER_MINUTE;
  const { monitoring = 'full' } = session.level;
  const risks = listReportedRisks(world, monitoring);
  const degraded = affected > 0 ? 'atRiskOutage' : empty > 0 ? 'atRiskMailMissing' : null;
  const riskText =
    risks.length === 0
      ? t(`room:play.${degraded ?? (`noRisk.${monitoring}` as const)}`)
      : risks.map((reason) => t(`room:play.risk.${reason}`)).join(', ');
  return (
    <header className="top" aria-label={t('room:play.topBar')}>
      <Metric label={t(`common:weekday.${weekdayKey(world)}`)} className="top-clock">
        {formatSimulatedClock(world)}
      </Metric>
      {game.isOwn && <SpeedControl game={game} />}
      <div className="top-values">
        <AffectedUsers affected={affected} empty={empty} />
        {!game.isTrial && (
          <>
            <Metric
              label={t('room:play.lost')}
              short={t('room:play.short.lost')}
              unit={t('room:play.lostUnit')}
            >
              {formatNumber(Math.floor(lost))}
            </Metric>
            <Availability session={session} />
          </>
        )}
        <Metric
          label={t('room:play.atRisk')}
          tone={risks.length > 0 || degraded !== null ? 'warning' : 'neutral'}
          className="top-risk"
        >
          <span>{riskText}</span>
        </Metric>
      </div>
      <p className="top-level" title={title}>
        {title}
      </p>
      <div className="top-actions">
        {game.isOwn && <UndoButton game={game} />}
        <RunEndedNotice game={game} />
        <FullScreenButton />
      </div>
      <GameMenu game={game} onHelp={onHelp} onBriefing={onBriefing} onRestart={onRestart} />
    </header>
  );
}

/** Counts the users without access. If there are none, it counts the users whose mailboxes are empty. */
function AffectedUsers({ affected, empty }: { readonly affected: number; readonly empty: number }) {
  const { t } = useTranslation('room');
  const key = affected === 0 && empty > 0 ? 'emptyMailboxes' : 'withoutMail';
  const tone = affected > 0 ? 'alarm' : empty > 0 ? 'warning' : 'good';
  return (
    <Metric label={t(`play.${key}`)} short={t(`play.short.${key}`)} tone={tone}>
      {formatNumber(affected || empty)}
    </Metric>
  );
}

/** Shows the availability percentage and its SLA band, or a dash until users have first connected. */
function Availability({ session }: { readonly session: Game['session'] }) {
  const { t } = useTranslation('room');
  const world = useWorld(session);
  const availability = availabilityOverHorizon(world, session.level.horizonMs);
  const band = getSlaCreditBand(availability);
  const names = { label: t('play.availability'), short: t('play.short.availability') };
  if (!hasMailServiceStarted(world))
    return (
      <Metric {...names}>
        <span aria-hidden="true" title={t('play.notServed')}>
          –
        </span>
        <span className="u-hidden">{t('play.notServed')}</span>
      </Metric>
    );
  return (
    <Metric {...names} tone={band === 0 ? 'neutral' : band === 1 ? 'warning' : 'alarm'}>
      {formatPercent(availability)}
      <span className="top-band" title={t(`play.bandMeaning.${band}`)}>
        {' '}
        · {band === 0 ? t('play.noBand') : t('play.band', { band })}
        <span className="u-hidden"> ({t(`play.bandMeaning.${band}`)})</span>
      </span>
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
