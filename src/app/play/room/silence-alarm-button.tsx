import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import type { Session } from '#session';
import { useThrottledWorld } from '../../game/use-frame.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { ToggleButton } from '../../shell/controls/button.tsx';
import { getSilencedAlarmStore, listAlarmSources } from './room-sounds.ts';

/** Appears while a device sounds an alarm. An alarm that ends and returns must be silenced again. */
export function SilenceAlarmButton({ session }: { readonly session: Session }) {
  const { t } = useTranslation('audio');
  const store = getSilencedAlarmStore(session);
  const silenced = useStore(store);
  const active = listAlarmSources(useThrottledWorld(session)).map(({ id }) => id);
  useEffect(() => {
    const lasting = silenced.filter((id) => active.includes(id));
    if (lasting.length < silenced.length) store.set(lasting);
  });
  if (active.length === 0) return null;
  const isSilenced = active.every((id) => silenced.includes(id));
  return (
    <ToggleButton
      className="top-silence"
      aria-label={t('silence')}
      title={t('silence')}
      isSelected={isSilenced}
      onPress={() => store.set(isSilenced ? [] : active)}
    >
      <svg
        width="16"
        height="16"
        viewBox="0 0 16 16"
        fill="none"
        stroke="currentColor"
        strokeWidth="1.4"
        aria-hidden="true"
      >
        <path d="M2.5 12h11L12 10V6.5a4 4 0 0 0-8 0V10zM6.5 14.3h3M2 1.5l12 13" />
      </svg>
      <span className="top-word">{t('silence')}</span>
    </ToggleButton>
  );
}
