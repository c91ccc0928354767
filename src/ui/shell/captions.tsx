import type { ReactNode } from 'react';
import { useTranslator } from '../use-text.ts';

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
  const t = useTranslator();
  if (captions.length === 0) return null;
  return (
    <ul className="s-captions" aria-label={t('ui:live.captions')}>
      {captions.map((caption) => (
        <li key={caption.id}>{caption.text}</li>
      ))}
    </ul>
  );
}
