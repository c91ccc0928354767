import { withOwnNames } from '#content';
import { translate } from '#i18n';
import type { PromptReader } from '#prompt';
import { lineText } from '../shared/cluster-log-line.ts';
import { textOfReason } from '../shared/reason-text.ts';

/**
 * Provides the text that commands read: piped output in the current language, and cluster log lines in the
 * log window's format.
 */
export function promptReader(startsAtMs: number): PromptReader {
  return {
    text: (key, params) => translate(`consoles-prompt:line.${key}`, withOwnNames(params, translate)),
    reason: (reason, params) => textOfReason({ reason, params }),
    logLine: (line) => lineText(line, startsAtMs),
  };
}
