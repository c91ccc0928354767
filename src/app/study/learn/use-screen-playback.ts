import { useEffect, useMemo } from 'react';
import type { World } from '#domain';
import { usePlayback } from '../questions/review/playback.tsx';
import type { FigureProps } from './figure-props.ts';
import { simulateScreen } from './screen-simulation.ts';

/** The time for a whole simulation. A short one takes less, because no state is shown for longer than a second. */
const PLAYBACK_MS = 9000;
const MAX_FRAME_MS = 1000;

/** Simulates a screen's cluster and, once the question is answered, plays what happens to it. */
export function useScreenPlayback({ module, screen, phase, onEnd }: FigureProps) {
  const { session, playAnswer } = useMemo(() => simulateScreen(module, screen), [module, screen]);
  const isAnswered = phase !== 'asking';
  const worlds = useMemo(
    (): readonly World[] => (isAnswered ? playAnswer() : [session.frame().world]),
    [isAnswered, playAnswer, session],
  );
  const { groups: [group] = [] } = (screen.given ?? module.given) as { groups?: { name: string }[] };
  const playback = usePlayback(session, worlds, group?.name ?? null, () =>
    Math.min(MAX_FRAME_MS, PLAYBACK_MS / worlds.length),
  );
  const { isAtEnd, seek } = playback;
  useEffect(() => {
    if (phase === 'explained') seek(worlds.length - 1);
  }, [phase, seek, worlds]);
  useEffect(() => {
    if (phase === 'watching' && isAtEnd) onEnd();
  }, [phase, isAtEnd, onEnd]);
  return { playback, isAnswered, start: session.frame().world };
}
