import { type CSSProperties, useEffect, useEffectEvent, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { SECOND_MS } from '#kernel';
import { POWER_BUTTON_HOLD_MS } from '#rack/model';
import { announce } from '../../../shell/announcements.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';

const HOLD_SECONDS = POWER_BUTTON_HOLD_MS / SECOND_MS;

/**
 * Simulates holding a power button without requiring a long key press. One press starts a countdown, and a
 * second press cancels it.
 */
export function PressAndHoldButton(props: { readonly device: string; readonly onHeld: () => void }) {
  const { t } = useTranslation('room');
  const { device } = props;
  const [secondsLeft, setSecondsLeft] = useState<number | null>(null);
  const isHeld = secondsLeft !== null;
  const onHeld = useEffectEvent(props.onHeld);
  useEffect(() => {
    if (secondsLeft === null) return;
    const timer = setTimeout(() => {
      if (secondsLeft > 1) return setSecondsLeft(secondsLeft - 1);
      setSecondsLeft(null);
      onHeld();
    }, SECOND_MS);
    return () => clearTimeout(timer);
  }, [secondsLeft]);
  const press = () => {
    announce(t(isHeld ? 'wiring.letGoSaid' : 'wiring.holdSaid', { device }));
    setSecondsLeft(isHeld ? null : HOLD_SECONDS);
  };
  return (
    <ActionButton
      className="hold-button"
      size="small"
      tabIndex={-1}
      data-cell=""
      data-held={isHeld}
      style={{ '--held': isHeld ? (HOLD_SECONDS - secondsLeft + 1) / HOLD_SECONDS : 0 } as CSSProperties}
      aria-label={t(isHeld ? 'wiring.letGoNamed' : 'wiring.holdNamed', { device })}
      onPress={press}
    >
      {isHeld ? t('wiring.letGo', { seconds: secondsLeft }) : t('wiring.hold')}
    </ActionButton>
  );
}
