import { useTranslation } from 'react-i18next';
import { isClockForced } from '#session';
import type { Game } from '../../../game/game.ts';
import { usePaceStatus, useSessionValue } from '../../../game/use-frame.ts';
import { useStore } from '../../../platform/store/external-store.ts';
import { ActionButton, ToggleButton } from '../../../shell/controls/button.tsx';

function useControlsClock({ can, roles, isLed }: Game): boolean {
  return !useStore(isLed) && can.controls && roles.operator;
}

/** Whether the trainee or the coach has paused the clock while something needs time. */
export function useIsKeptWaiting(game: Game): boolean {
  const { reason, needsTime } = usePaceStatus(game.pacer);
  return useControlsClock(game) && reason === 'paused' && needsTime;
}

/** Says above the rack or console why the work is not progressing, and offers to resume. */
export function PausedNotice({ game }: { readonly game: Game }) {
  const { t } = useTranslation('room');
  const resume = () => {
    game.pacer.resume();
    // The button is about to be removed.
    document.querySelector<HTMLElement>('main')?.focus();
  };
  return (
    <p className="stage-paused" role="status">
      <span>{t('clock.waiting')}</span>
      <ActionButton size="small" kind="primary" onPress={resume}>
        {t('clock.resume')}
      </ActionButton>
    </p>
  );
}

/** Step and quarter speed, which are for studying a failover in the cluster view. */
export function StudyControls({ game }: { readonly game: Game }) {
  const { t } = useTranslation('room');
  const { pacer, session } = game;
  const isSlow = usePaceStatus(pacer).pace === 0.25;
  const isForced = useSessionValue(session, isClockForced);
  if (!useControlsClock(game) || isForced) return null;
  return (
    <div className="stage-study">
      <ActionButton size="small" title={t('clock.stepHelp')} onPress={() => pacer.setPace('step')}>
        {t('clock.step')}
      </ActionButton>
      <ToggleButton
        size="small"
        aria-label={`¼× ${t('clock.quarter')}`}
        title={t('clock.quarter')}
        isSelected={isSlow}
        onPress={() => (isSlow ? pacer.resume() : pacer.setPace(0.25))}
      >
        ¼×
      </ToggleButton>
    </div>
  );
}
