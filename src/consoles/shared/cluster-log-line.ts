import { formatClusterLogMessage } from '#content';
import type { ClusterLogLine } from '#domain/selectors';
import { translate } from '#i18n';
import { formatLogTimestamp } from './calendar.ts';

/** Formats a cluster log line, such as `00000a2c.00000b10::2005/03/14-09:35:55.123 WARN [NM] text`. */
export function formatClusterLogLine(line: ClusterLogLine, startsAtMs: number): string {
  const numbers = [line.process, line.thread].map((number) => number.toString(16).padStart(8, '0'));
  const source = line.resource === undefined ? `[${line.component}]` : `${line.resource}:`;
  const stamp = formatLogTimestamp(startsAtMs, line.at);
  return `${numbers.join('.')}::${stamp} ${line.level.padEnd(4)} ${source} ${formatClusterLogMessage(line, translate)}`;
}
