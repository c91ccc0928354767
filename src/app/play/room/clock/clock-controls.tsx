import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { isShift } from '#domain/selectors';
import { isClockForced, isQuietShift, type Pace, type Pacer } from '#session';
import type { Game } from '../../../game/game.ts';
import { continueLesson } from '../../../game/lesson.ts';
import { formatSpan } from '../../../game/span-text.ts';
import { usePaceStatus, useSessionValue, useThrottledWorld } from '../../../game/use-frame.ts';
import { useStore } from '../../../platform/store/external-store.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { ConfirmDialog } from '../../../shell/controls/dialog.tsx';
import { type MenuAction, MenuButton } from '../../../shell/controls/menu.tsx';
import { showNotice } from '../../messages/notices.ts';
import { describeSkip } from './skip-text.ts';

const SPEEDS = [1, 10, 60] as const;

const formatSpeed = (speed: number): string => `${speed === 0.25 ? '¼' : speed}×`;

/** Pauses a running clock, or starts a stopped one. If nothing is in progress, it then keeps running. */
export function toggleClock(game: Game): void {
  const { pacer } = game;
  const { pace, needsTime } = pacer.status();
  const lesson = game.lesson.pause.get();
  if (lesson !== null) lesson.proceed();
  else if (pace === 'paused') pacer.resume(!needsTime);
  else pacer.setPace('paused');
}

/** The pause button, the speed menu and the skip button. */
export function ClockControls({ game }: { readonly game: Game }) {
  const { t } = useTranslation(['room', 'app']);
  const { pace, reason } = usePaceStatus(game.pacer);
  const canPause = !useSessionValue(game.session, isClockForced);
  const isLed = useStore(game.isLed);
  if (!game.roles.operator) return <p className="top-pace top-led">{t('play.ledByOperator')}</p>;
  if (isLed)
    return (
      <p className="top-pace top-led" role="status">
        {typeof pace === 'number' ? t('play.led', { pace: formatSpeed(pace) }) : t('play.ledPaused')}
      </p>
    );
  const toggleLabel = t(pace === 'paused' ? 'clock.start' : 'clock.pause');
  return (
    <div className="top-pace" data-pace={pace} data-reason={reason}>
      {canPause ? (
        <ActionButton
          className="top-pause"
          aria-label={toggleLabel}
          title={toggleLabel}
          onPress={() => toggleClock(game)}
        >
          <Icon path={pace === 'paused' ? PLAY_ICON : PAUSE_ICON} />
        </ActionButton>
      ) : (
        <span className="top-mode">{t('app:course.realTime')}</span>
      )}
      <SpeedMenu game={game} pace={pace} isPaused={reason === 'paused'} canPause={canPause} />
      <SkipButton game={game} />
    </div>
  );
}

function SpeedMenu(props: {
  readonly game: Game;
  readonly pace: Pace;
  readonly isPaused: boolean;
  readonly canPause: boolean;
}) {
  const { t } = useTranslation('room');
  const { game, pace } = props;
  const { pacer, session } = game;
  const state = pace !== 'paused' ? 'skipping' : props.isPaused ? 'paused' : 'stopped';
  const shown = typeof pace === 'number' ? formatSpeed(pace) : t(`clock.${state}`);
  const runAt = (speed: Pace) => {
    pacer.setPace(speed);
    // Space must now pause the clock, and not open this menu again.
    document.querySelector<HTMLElement>('.top-pause')?.focus();
  };
  const listActions = (): readonly MenuAction[] => [
    { label: t('clock.automatic'), onAction: () => pacer.resume() },
    ...(props.canPause ? [{ label: t('clock.pause'), onAction: () => pacer.setPace('paused') }] : []),
    ...SPEEDS.map((speed) => ({ label: formatSpeed(speed), onAction: () => runAt(speed) })),
    ...pacer.listOtherSkips().map((plan) => ({
      label: describeSkip(session.frame().world, plan),
      onAction: () => pacer.skip(plan),
    })),
  ];
  return (
    <MenuButton
      className="top-speed"
      aria-label={t('clock.speed', { speed: shown })}
      actions={listActions}
      footer={<p className="app-menu-note">{t('clock.automaticNote')}</p>}
    >
      {shown} <span aria-hidden="true">▾</span>
    </MenuButton>
  );
}

/** Names the destination of a skip, and asks first if the skip has a cost. It also continues a lesson. */
function SkipButton({ game }: { readonly game: Game }) {
  const { pacer, session } = game;
  const lesson = useStore(game.lesson.pause);
  const { t } = useTranslation('room');
  const world = useThrottledWorld(session);
  const { plan: running, question, needsTime } = usePaceStatus(pacer);
  useQuietSkipNotice(pacer);
  const isOver = world.goal.outcome !== 'running';
  const plan = running ?? pacer.planSkip();
  const label = running === null ? describeSkip(world, plan) : t('clock.stopSkipping');
  const hasJustArrived = useRecentArrival(pacer, running === null && plan.destination.kind === 'work');
  const hasRepairs =
    isShift(world.goal) && plan.destination.kind === 'alert' && !isQuietShift(session, world);
  const isSuggested = plan.costs.length === 0 && !hasRepairs && (needsTime || world.year !== undefined);
  return (
    <>
      <ActionButton
        className="top-next"
        kind={isSuggested && !isOver ? 'primary' : undefined}
        isDisabled={isOver}
        onPress={({ pointerType }) => {
          if (lesson !== null) continueLesson(lesson, pointerType);
          else if (pointerType !== 'mouse' || !hasJustArrived()) pacer.skip();
        }}
      >
        <span>{isOver ? t('clock.ended') : lesson === null ? label : t('clock.continue')}</span>
        <Icon path={SKIP_ICON} />
      </ActionButton>
      {question !== null && (
        <ConfirmDialog
          title={describeSkip(world, question)}
          body={question.costs
            .map((cost) => t(`clock.cost.${cost}`, { span: formatSpan(question.until - world.now) }))
            .join(' ')}
          confirm={t('clock.confirm')}
          onConfirm={() => pacer.answer(true)}
          onCancel={() => pacer.answer(false)}
        />
      )}
    </>
  );
}

/** A click within this time after the label changed was meant for the previous label. */
const REACTION_MS = 400;

/** Returns a test of whether the work that the button offered to skip has just ended without a skip. */
function useRecentArrival(pacer: Pacer, isOffered: boolean): () => boolean {
  const endedAt = useRef(Number.NEGATIVE_INFINITY);
  useEffect(() => {
    if (!isOffered) return;
    return () => {
      if (pacer.status().reason !== 'skipping') endedAt.current = performance.now();
    };
  }, [pacer, isOffered]);
  return () => !isOffered && performance.now() - endedAt.current < REACTION_MS;
}

/** Explains a skip to the next alert that found none. */
function useQuietSkipNotice(pacer: Pacer): void {
  const { t } = useTranslation('room');
  useEffect(
    () =>
      pacer.onSkipped(({ plan, end, spanMs }) => {
        if (plan.destination.kind === 'alert' && end === 'limit')
          showNotice('routine', t('clock.noAlert', { span: formatSpan(spanMs) }));
      }),
    [pacer, t],
  );
}

const PAUSE_ICON = 'M1 0h3.5v12H1zM7.5 0H11v12H7.5z';
const PLAY_ICON = 'M2 0l9 6-9 6z';
const SKIP_ICON = 'M0 0l8 6-8 6zM9.5 0H12v12H9.5z';

function Icon({ path }: { readonly path: string }) {
  return (
    <svg width="12" height="12" viewBox="0 0 12 12" aria-hidden="true" fill="currentColor">
      <path d={path} />
    </svg>
  );
}
