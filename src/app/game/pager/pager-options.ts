import { type CompiledLevel, findMistakeText } from '#levels';
import { getLocalizedLevelText } from '../level-text.ts';
import { isOnCallLevel } from './calls.ts';
import type { PagerOptions } from './pager-messages.ts';

/** Selects the messages that a level's pager shows, and at which a skip therefore stops. */
export const getPagerOptions = (
  level: CompiledLevel,
  language: string,
  isManagerMuted: boolean,
): PagerOptions => ({
  tickets: getLocalizedLevelText(level, language)?.tickets,
  describeMistake: (mistake) => findMistakeText(getLocalizedLevelText(level, language), mistake)?.summary,
  hasManager: isOnCallLevel(level) && !isManagerMuted,
  isShift: isOnCallLevel(level),
  monitoring: level.monitoring,
});
