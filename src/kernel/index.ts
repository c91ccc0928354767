export { invariant } from './assert.ts';
export { editDistance, findClosestMatch } from './closest-match.ts';
export { maskCodeSpans, splitCodeSpans, toPlainText } from './code-spans.ts';
export { exhaust } from './exhaust.ts';
export { groupBy } from './group-by.ts';
export { hashOf, IncrementalHasher, serializeCached, serializeCanonical } from './hash.ts';
export { isRecord } from './is-record.ts';
export type { Actor, CommandLogEntry } from './log.ts';
export { mapValues } from './map-values.ts';
export { cancelTimer, enqueue, type QueuedEvent, type QueueItem, queuePriorities } from './queue.ts';
export { err, ok, type Result } from './result.ts';
export { drawRandom, drawRandomBetween, type RngState } from './rng.ts';
export { roundPercent } from './round-percent.ts';
export { shuffled } from './shuffled.ts';
export type { StatechartEffect } from './statechart-actions.ts';
export {
  type ChartState,
  type ChartStepResult,
  startChart,
  stepChart,
  toStatePath,
} from './statechart-host.ts';
export {
  addDelay,
  DAY_MS,
  HOUR_MS,
  hours,
  MINUTE_MS,
  minutes,
  ms,
  SECOND_MS,
  type SimTime,
  seconds,
} from './time.ts';
