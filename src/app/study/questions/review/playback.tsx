import { useCallback, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { rows } from '#domain/selectors';
import type { Session } from '#session';
import { isMotionReduced } from '#ui';
import { createFrozenSession } from '../../../game/frozen-session.ts';
import { getSelectionStore } from '../../../game/selection.ts';
import { formatSimulatedClock } from '../../../play/room/clock-text.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { RangeInput } from '../../../shell/controls/input.tsx';
import './review.css';

/**
 * Plays recorded worlds in a read-only session.
 *
 * @param group The name of the group to expand. If null, the cluster view chooses a group.
 * @param durationOf Returns how long the world at a position is shown, in milliseconds.
 */
export function usePlayback(
  run: Session,
  worlds: readonly World[],
  group: string | null,
  durationOf: (position: number) => number,
) {
  const [position, setPosition] = useState(0);
  const [isPaused, setPaused] = useState(isMotionReduced);
  const world = worlds[position] ?? run.frame().world;
  const [frozen] = useState(() => createFrozenSession(run, world));
  const last = worlds.length - 1;
  const isPlaying = !isPaused && position < last;
  const durationMs = durationOf(position);
  const groupId = rows(world, 'group').find(({ name }) => name === group)?.id;
  useEffect(() => frozen.show(world), [frozen, world]);
  useEffect(() => {
    getSelectionStore(frozen.session).set(groupId === undefined ? null : { kind: 'group', id: groupId });
  }, [frozen, groupId]);
  useEffect(() => {
    if (!isPlaying) return;
    // The timer can fire between a seek and the render that cancels it.
    const advance = () => setPosition((current) => (current === position ? position + 1 : current));
    const timer = setTimeout(advance, durationMs);
    return () => clearTimeout(timer);
  }, [isPlaying, position, durationMs]);
  const seek = useCallback((target: number) => {
    setPaused(true);
    setPosition(target);
  }, []);
  const toggle = () => {
    if (position === last) setPosition(0);
    setPaused(isPlaying);
  };
  return {
    session: frozen.session,
    world,
    position,
    last,
    isPlaying,
    isAtEnd: position === last,
    seek,
    toggle,
  };
}

/** The controls that pause, replay and seek a playback. */
export function PlaybackControls({ playback }: { readonly playback: ReturnType<typeof usePlayback> }) {
  const { t } = useTranslation('practice');
  const { world, position, last, isPlaying, isAtEnd, seek, toggle } = playback;
  const clock = formatSimulatedClock(world);
  return (
    <div className="playback-controls">
      <ActionButton size="small" onPress={toggle}>
        {t(isPlaying ? 'review.pause' : isAtEnd ? 'review.replay' : 'review.play')}
      </ActionButton>
      <RangeInput
        aria-label={t('review.position')}
        aria-valuetext={clock}
        max={last}
        value={position}
        onChange={seek}
      />
      <time>{clock}</time>
    </div>
  );
}
