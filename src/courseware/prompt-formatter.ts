import {
  describeReason,
  formatClusterLogEntry,
  formatWindowsEventMessage,
  localizeBuiltInGroupParams,
} from '#content';
import type { Translate } from '#i18n';
import { type PipedTextFormatter, toTranslationKey } from '#prompt';
import { translateEnglish } from './translate.ts';

/** Creates the formatter with which scenarios pipe, redirect and trace prompt output in a language. */
export function createFormatter(startsAtMs: number, translate: Translate): PipedTextFormatter {
  return {
    text: (key, params) => translate(toTranslationKey(key), localizeBuiltInGroupParams(params, translate)),
    reason: (reason, params) => describeReason({ reason, params }, translate),
    logLine: (line, year) => formatClusterLogEntry(line, startsAtMs, translate, year),
    eventMessage: (event) => formatWindowsEventMessage(event, translate),
  };
}

export const createEnglishFormatter = (startsAtMs: number): PipedTextFormatter =>
  createFormatter(startsAtMs, translateEnglish);
