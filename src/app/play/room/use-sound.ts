import { useEffect, useState } from 'react';
import { createGameAudio } from '#audio';
import { t } from '#i18n';
import type { Game } from '../../game/game.ts';
import { useSettings } from '../../platform/services.ts';
import type { SoundCaption } from './sound-captions.tsx';

const CAPTION_MS = 3500;

/** Plays sounds for the session's events and returns their captions. */
export function useSoundWithCaptions({ session, disclosure }: Game): readonly SoundCaption[] {
  const [settings] = useSettings();
  const [captions, setCaptions] = useState<readonly SoundCaption[]>([]);
  const [audio] = useState(() => {
    let count = 0;
    return createGameAudio({
      showsInternals: disclosure.internals,
      settings: { volume: settings.volume / 100, muted: settings.muted },
      onCaption: (key) => {
        count += 1;
        const caption: SoundCaption = { id: String(count), text: t(`audio:${key}`) };
        setCaptions((current) => [...current.slice(-2), caption]);
        setTimeout(() => setCaptions((current) => current.filter((one) => one !== caption)), CAPTION_MS);
      },
    });
  });
  useEffect(() => {
    audio.setVolume(settings.volume / 100);
    audio.setMuted(settings.muted);
  }, [audio, settings.volume, settings.muted]);
  useEffect(
    () =>
      session.subscribe((frame) => {
        if (!frame.jump) audio.handle(frame.events);
      }),
    [audio, session],
  );
  useEffect(() => {
    // Browsers block audio until the first user gesture. Capture the events, because presses do not bubble.
    const unlock = () => void audio.unlock();
    document.addEventListener('pointerdown', unlock, true);
    document.addEventListener('keydown', unlock, true);
    return () => {
      document.removeEventListener('pointerdown', unlock, true);
      document.removeEventListener('keydown', unlock, true);
    };
  }, [audio]);
  return settings.captions ? captions : [];
}
