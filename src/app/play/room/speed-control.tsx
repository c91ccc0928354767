import { useTranslation } from 'react-i18next';
import { isClockForced } from '#session';
import type { Game } from '../../game/game.ts';
import { usePace, useSessionValue } from '../../game/use-frame.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { SegmentedControl } from '../../shell/controls/segmented-control.tsx';

const speeds = { paused: 'paused', quarter: 0.25, '1': 1, '10': 10, '60': 60 } as const;
const speedIds = ['paused', 'quarter', '1', '10', '60'] as const;
const realTimeSpeedIds = ['1', '10', '60'] as const;

/**
 * The speed selector. Step and Skip ahead are separate buttons so that arrowing through the speeds cannot
 * trigger them.
 */
export function SpeedControl({ game }: { readonly game: Game }) {
  const { t } = useTranslation(['room', 'app']);
  const pace = usePace(game.pacer);
  const selected = speedIds.find((id) => speeds[id] === pace) ?? null;
  const canPause = !useSessionValue(game.session, isClockForced);
  const isLed = useStore(game.isLed);
  if (!game.roles.operator) return <p className="top-pace top-led">{t('play.ledByOperator')}</p>;
  if (isLed)
    return (
      <p className="top-pace top-led" role="status">
        {selected === null || selected === 'paused'
          ? t('play.ledPaused')
          : t('play.led', { pace: t(`play.paceLabel.${selected}`) })}
      </p>
    );
  return (
    <div className="top-pace">
      {!canPause && <span className="top-mode">{t('app:course.realTime')}</span>}
      <SegmentedControl
        label={t('play.pace')}
        value={pace === 'step' ? 'paused' : selected}
        onChange={(id) => game.pacer.setPace(speeds[id])}
        segments={(canPause ? speedIds : realTimeSpeedIds).map((id) => ({
          id,
          label: t(`play.paceLabel.${id}`),
          content: id === 'paused' ? <PauseIcon /> : `${id === 'quarter' ? '¼' : id}×`,
        }))}
      />
      {canPause && (
        <ActionButton
          className="top-step"
          title={t('play.paceLabel.step')}
          onPress={() => game.pacer.setPace('step')}
        >
          {t('play.paceShort.step')}
        </ActionButton>
      )}
      <ActionButton
        className="top-next"
        aria-label={t('play.paceLabel.nextEvent')}
        title={t('play.paceLabel.nextEvent')}
        isDisabled={pace === 'nextEvent'}
        onPress={() => game.pacer.setPace('nextEvent')}
      >
        <span className="top-word">{t('play.paceLabel.nextEvent')}</span>
        <NextIcon />
      </ActionButton>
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
