import { describeReason, formatClusterLogEntry } from '#content';
import { translateEnglish } from '#i18n/english';
import { type PipedTextFormatter, toTranslationKey } from '#prompt';

/** Creates the formatter with which scenarios pipe, redirect and trace prompt output in English. */
export function createEnglishFormatter(startsAtMs: number): PipedTextFormatter {
  return {
    text: (key, params) => translateEnglish(toTranslationKey(key), params),
    reason: (reason, params) => describeReason({ reason, params }, translateEnglish),
    logLine: (line) => formatClusterLogEntry(line, startsAtMs, translateEnglish),
  };
}
