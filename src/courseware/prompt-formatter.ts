import { describeReason, formatClusterLogEntry, localizeBuiltInGroupParams } from '#content';
import { translateEnglish } from '#i18n/english';
import { type PipedTextFormatter, toTranslationKey } from '#prompt';

/** Creates the formatter with which scenarios pipe, redirect and trace prompt output in a language. */
export function createFormatter(startsAtMs: number, translate: typeof translateEnglish): PipedTextFormatter {
  return {
    text: (key, params) => translate(toTranslationKey(key), localizeBuiltInGroupParams(params, translate)),
    reason: (reason, params) => describeReason({ reason, params }, translate),
    logLine: (line) => formatClusterLogEntry(line, startsAtMs, translate),
  };
}

export const createEnglishFormatter = (startsAtMs: number): PipedTextFormatter =>
  createFormatter(startsAtMs, translateEnglish);
