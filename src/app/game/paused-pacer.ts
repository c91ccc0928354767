import type { Pacer } from '#session';

/** A pacer that never advances, because another browser controls the time. */
export const pausedPacer: Pacer = {
  pace: () => 'paused',
  setPace: () => {},
  setHidden: () => {},
  subscribe: () => () => {},
  setSlowsDown: () => {},
  onSlowedDown: () => () => {},
  stop: () => {},
};
