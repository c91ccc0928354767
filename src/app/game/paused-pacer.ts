import type { Pacer } from '#session';

const status = { pace: 'paused', reason: 'paused', needsTime: false, plan: null, question: null } as const;
const ignore = () => {};

/** A pacer that never advances, because another browser controls the time. */
export const pausedPacer: Pacer = {
  pace: () => status.pace,
  status: () => status,
  open: ignore,
  resume: ignore,
  hold: () => ignore,
  setPace: ignore,
  planSkip: () => ({ destination: { kind: 'alert' }, until: 0, costs: [] }),
  listOtherSkips: () => [],
  skip: ignore,
  answer: ignore,
  setHidden: ignore,
  subscribe: () => ignore,
  setSlowsDown: ignore,
  onSlowedDown: () => ignore,
  onSkipped: () => ignore,
  stop: ignore,
};
