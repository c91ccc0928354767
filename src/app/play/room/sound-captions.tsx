import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import './sound-captions.css';

/** A caption for a sound effect. */
export interface SoundCaption {
  readonly id: string;
  readonly text: string;
}

/**
 * Shows captions for current sounds, newest last. It is not a live region, because the events are announced
 * separately.
 */
export function SoundCaptions({ captions }: { captions: readonly SoundCaption[] }): ReactNode {
  const { t } = useTranslation('ui');
  if (captions.length === 0) return null;
  return (
    <ul className="sound-captions" aria-label={t('live.captions')}>
      {captions.map((caption) => (
        <li key={caption.id}>{caption.text}</li>
      ))}
    </ul>
  );
}
