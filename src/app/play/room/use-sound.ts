import { useEffect, useState } from 'react';
import { createGameAudio, type GameAudio, SILENCE } from '#audio';
import { t } from '#i18n';
import type { Game } from '../../game/game.ts';
import { useSettings } from '../../platform/services.ts';
import { getAmbience, getSilencedAlarmStore } from './room-sounds.ts';
import type { SoundCaption } from './sound-captions.tsx';

const CAPTION_MS = 3500;
/** The fans' caption reports no event, so it covers the room only briefly. */
const FANS_CAPTION_MS = 1800;

/** Plays sounds for the session's events and returns their captions. */
export function useSoundWithCaptions(game: Game): readonly SoundCaption[] {
  const { session, disclosure } = game;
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
        const hide = () => setCaptions((current) => current.filter((one) => one !== caption));
        setTimeout(hide, key === 'caption.fans' ? FANS_CAPTION_MS : CAPTION_MS);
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
  useEffect(() => followRoom(audio, game), [audio, game]);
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

/** Plays the fans and alarms while the clock is running and the page is visible. Returns a function to stop. */
function followRoom(audio: GameAudio, { session, pacer }: Game): () => void {
  const silenced = getSilencedAlarmStore(session);
  let playing = '';
  const update = () => {
    const isQuiet = pacer.pace() === 'paused' || document.hidden;
    const ambience = isQuiet ? SILENCE : getAmbience(session.frame().world, silenced.get());
    if (JSON.stringify(ambience) === playing) return;
    playing = JSON.stringify(ambience);
    audio.setAmbience(ambience);
  };
  update();
  const unsubscribers = [session, pacer, silenced].map((source) => source.subscribe(update));
  document.addEventListener('visibilitychange', update);
  return () => {
    for (const unsubscribe of unsubscribers) unsubscribe();
    document.removeEventListener('visibilitychange', update);
    audio.setAmbience(SILENCE);
  };
}
