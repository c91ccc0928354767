import { localizeBuiltInGroupParams } from '#content';
import { translate } from '#i18n';
import type { PipedTextFormatter } from '#prompt';
import { formatClusterLogLine } from '../shared/cluster-log-line.ts';
import { translateReason } from '../shared/reason-text.ts';

/**
 * Creates the formatter for text that commands take as input: piped output in the current language, and
 * cluster log lines in the log window's format.
 */
export function createPipedTextFormatter(startsAtMs: number): PipedTextFormatter {
  return {
    text: (key, params) =>
      translate(`consoles-prompt:line.${key}`, localizeBuiltInGroupParams(params, translate)),
    reason: (reason, params) => translateReason({ reason, params }),
    logLine: (line) => formatClusterLogLine(line, startsAtMs),
  };
}
