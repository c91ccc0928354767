import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { getSlaCreditBand } from '#domain';
import {
  availabilityOverHorizon,
  countAllAffectedUsers,
  hasMailServiceStarted,
  listReportedRisks,
  lostUserMs,
} from '#domain/selectors';
import { formatNumber, formatPercent } from '#i18n';
import { SegmentedControl, type StatusTone, ToneIcon } from '#ui';
import type { Game } from '../game/game.ts';
import { useCompiledLevelTitle } from '../game/level-text.ts';
import { USER_MS_PER_MINUTE } from '../shell/user-minutes.ts';
import { useStore } from '../store/external-store.ts';
import { formatSimulatedClock, weekdayKey } from './clock-text.ts';
import { GameMenu } from './game-menu.tsx';
import { RunEndedNotice } from './run-ended-notice.tsx';
import { UndoButton } from './undo.tsx';
import { usePace, useWorld } from './use-frame.ts';

const paces = ['paused', '1', '10', '60'] as const;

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
  const lost = lostUserMs(world) / USER_MS_PER_MINUTE;
  const { monitoring = 'full' } = session.level;
  const risks = listReportedRisks(world, monitoring);
  const riskText =
    risks.length === 0
      ? t(affected > 0 ? 'room:play.atRiskOutage' : `room:play.noRisk.${monitoring}`)
      : risks.map((reason) => t(`room:play.risk.${reason}`)).join(', ');
  return (
    <header className="top" aria-label={t('room:play.topBar')}>
      <Metric label={t(`common:weekday.${weekdayKey(world)}`)} className="top-clock">
        {formatSimulatedClock(world)}
      </Metric>
      {game.isOwn && <SpeedControl game={game} />}
      <div className="top-values">
        <Metric
          label={t('room:play.withoutMail')}
          short={t('room:play.short.withoutMail')}
          tone={affected > 0 ? 'alarm' : 'good'}
        >
          {formatNumber(affected)}
        </Metric>
        {!game.isTrial && (
          <>
            <Metric label={t('room:play.lost')} short={t('room:play.short.lost')}>
              {formatNumber(Math.floor(lost))}
            </Metric>
            <Availability session={session} />
          </>
        )}
        <Metric
          label={t('room:play.atRisk')}
          tone={risks.length > 0 || affected > 0 ? 'warning' : 'neutral'}
          className="top-risk"
        >
          <span>{riskText}</span>
        </Metric>
      </div>
      {game.isOwn && <UndoButton game={game} />}
      <RunEndedNotice game={game} />
      <div className="top-end">
        <p className="top-level">{title}</p>
        <GameMenu game={game} onHelp={onHelp} onBriefing={onBriefing} onRestart={onRestart} />
      </div>
    </header>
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

/**
 * The speed selector. Next event is a separate button so that arrowing through the speeds cannot trigger it.
 */
function SpeedControl({ game }: { readonly game: Game }) {
  const { t } = useTranslation('room');
  const pace = usePace(game.pacer);
  if (useStore(game.isLed))
    return (
      <p className="top-pace top-led" role="status">
        {t(pace === 'paused' ? 'play.ledPaused' : 'play.led', { pace: t(`play.paceLabel.${pace}`) })}
      </p>
    );
  return (
    <div className="top-pace">
      <SegmentedControl
        label={t('play.pace')}
        value={paces.find((id) => id === String(pace)) ?? null}
        onChange={(id) => game.pacer.setPace(id === 'paused' ? id : (Number(id) as 1 | 10 | 60))}
        segments={paces.map((id) => ({
          id,
          label: t(`play.paceLabel.${id}`),
          content: id === 'paused' ? <PauseIcon /> : `${id}×`,
        }))}
      />
      <button
        type="button"
        className="app-button top-next"
        aria-label={t('play.paceLabel.nextEvent')}
        title={t('play.paceLabel.nextEvent')}
        aria-disabled={pace === 'nextEvent'}
        onClick={() => game.pacer.setPace('nextEvent')}
      >
        <span className="top-word">{t('play.paceShort.nextEvent')}</span>
        <NextIcon />
      </button>
    </div>
  );
}

function PauseIcon() {
  return (
    <svg width="10" height="12" viewBox="0 0 10 12" aria-hidden="true" fill="currentColor">
      <path d="M0 0h3.5v12H0zM6.5 0H10v12H6.5z" />
    </svg>
  );
}

function NextIcon() {
  return (
    <svg width="11" height="12" viewBox="0 0 11 12" aria-hidden="true" fill="currentColor">
      <path d="M0 0l7 6-7 6zM8.5 0H11v12H8.5z" />
    </svg>
  );
}

function Metric(props: {
  readonly label: string;
  /** A shorter label for narrow screens. */
  readonly short?: string;
  readonly children: ReactNode;
  readonly tone?: StatusTone;
  readonly className?: string;
}) {
  const tone = props.tone ?? 'neutral';
  return (
    <dl className={`top-value ${props.className ?? ''}`}>
      <dt>
        <span className={props.short === undefined ? undefined : 'top-word'}>{props.label}</span>
        {props.short !== undefined && <span className="top-short">{props.short}</span>}
      </dt>
      <dd data-tone={tone}>
        <ToneIcon tone={tone} />
        {props.children}
      </dd>
    </dl>
  );
}
