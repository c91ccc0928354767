import { useEffect, useState } from 'react';
import { createGameAudio, type GameAudio, SILENCE } from '#audio';
import { t } from '#i18n';
import type { Game } from '../../game/game.ts';
import { useSettings } from '../../platform/services.ts';
import { getAmbience, getSilencedAlarmStore } from './room-sounds.ts';

/** Plays sounds for the session's events, and passes their captions to the first `onCaption` that it is given. */
export function useSound(game: Game, onCaption: (text: string) => void): void {
  const { session, disclosure } = game;
  const [settings] = useSettings();
  const [audio] = useState(() =>
    createGameAudio({
      showsInternals: disclosure.internals,
      settings: { volume: settings.volume / 100, muted: settings.muted },
      onCaption: (key) => onCaption(t(`audio:${key}`)),
    }),
  );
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
