import { formatWindowsEventMessage, localizeBuiltInGroupParams } from '#content';
import { translate } from '#i18n';
import { type PipedTextFormatter, type PromptTranslator, toTranslationKey } from '#prompt';
import { formatClusterLogLine } from '../shared/cluster-log-line.ts';
import { translateReason } from '../shared/reason-text.ts';

/** Translates output into the current language. */
export const promptTranslator: PromptTranslator = {
  text: (key, params) => translate(toTranslationKey(key), localizeBuiltInGroupParams(params, translate)),
  reason: (reason, params) => translateReason({ reason, params }),
};

/**
 * Creates the formatter for text that commands take as input: piped output in the current language, and
 * cluster log lines in the log window's format.
 */
export function createPipedTextFormatter(startsAtMs: number): PipedTextFormatter {
  return {
    ...promptTranslator,
    logLine: (line, year) => formatClusterLogLine(line, startsAtMs, year),
    eventMessage: (event) => formatWindowsEventMessage(event, translate),
  };
}
