import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Game } from '../../game/game.ts';
import { useSettings } from '../../platform/services.ts';
import { useSound } from './use-sound.ts';
import './sound-captions.css';

const CAPTION_MS = 3500;
/** A caption is shown for less time if others are waiting, so that they do not lag far behind their sounds. */
const HURRIED_CAPTION_MS = 1500;
const MAX_CAPTIONS = 4;

/**
 * Plays the game's sounds and captions them one at a time. A caption cannot wait for a message to close, so
 * it has a reserved strip that covers nothing. It is not a live region, because the events are announced
 * separately.
 */
export function SoundCaptions({ game }: { readonly game: Game }) {
  const { t } = useTranslation('ui');
  const [settings] = useSettings();
  const [captions, setCaptions] = useState<readonly string[]>([]);
  useSound(game, (text) => setCaptions((open) => [...new Set([...open, text])].slice(-MAX_CAPTIONS)));
  const [caption] = captions;
  const durationMs = captions.length > 1 ? HURRIED_CAPTION_MS : CAPTION_MS;
  useEffect(() => {
    if (caption === undefined) return;
    const timer = setTimeout(() => setCaptions((open) => open.filter((one) => one !== caption)), durationMs);
    return () => clearTimeout(timer);
  }, [caption, durationMs]);
  if (!settings.captions) return null;
  return (
    <section className="sound-captions" aria-label={t('live.captions')}>
      {caption}
    </section>
  );
}
