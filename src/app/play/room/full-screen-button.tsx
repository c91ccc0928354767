import { useSyncExternalStore } from 'react';
import { useTranslation } from 'react-i18next';
import { ActionButton } from '../../shell/controls/button.tsx';
import { showNotice } from '../messages/notices.ts';

const ENTER_ICON = 'M1 5V1h4M9 1h4v4M13 9v4H9M5 13H1V9';
const EXIT_ICON = 'M5 1v4H1M13 5H9V1M9 13V9h4M1 9h4v4';

/** Enters or exits full screen. Hidden if the browser or the enclosing frame does not allow full screen. */
export function FullScreenButton() {
  const { t } = useTranslation('room');
  const isFullScreen = useSyncExternalStore(subscribe, () => document.fullscreenElement !== null);
  if (!document.fullscreenEnabled) return null;
  const action = isFullScreen ? 'exit' : 'enter';
  const toggle = () =>
    (isFullScreen ? document.exitFullscreen() : document.documentElement.requestFullscreen()).catch(() =>
      showNotice('warning', t(`play.fullScreen.${action}Failed`)),
    );
  return (
    <ActionButton
      aria-label={t(`play.fullScreen.${action}`)}
      title={t(`play.fullScreen.${action}`)}
      onPress={toggle}
    >
      <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true" fill="none" stroke="currentColor">
        <path d={isFullScreen ? EXIT_ICON : ENTER_ICON} strokeWidth="1.75" />
      </svg>
    </ActionButton>
  );
}

function subscribe(listener: () => void): () => void {
  document.addEventListener('fullscreenchange', listener);
  return () => document.removeEventListener('fullscreenchange', listener);
}
