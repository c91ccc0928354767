import type { ReactNode } from 'react';
import { useText } from '../use-text.ts';

/** A caption for a sound effect. */
export interface Caption {
  readonly id: string;
  readonly text: string;
}

/**
 * Shows captions for current sounds, newest last. It is not a live region, because the events are announced
 * separately.
 */
export function Captions({ captions }: { captions: readonly Caption[] }): ReactNode {
  const t = useText();
  if (captions.length === 0) return null;
  return (
    <ul className="s-captions" aria-label={t('ui:live.captions')}>
      {captions.map((caption) => (
        <li key={caption.id}>{caption.text}</li>
      ))}
    </ul>
  );
}
