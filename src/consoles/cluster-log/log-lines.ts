import {
  clusterLogComponentDescriptionKey,
  clusterLogLevelDescriptionKey,
  explainClusterLogLine,
} from '#content';
import type { ClusterLogComponent, ClusterLogLine } from '#domain/selectors';
import { translate } from '#i18n';

/** The component tags by which the cluster log can be filtered, in menu order. */
export const logComponents = [
  'INIT',
  'JOIN',
  'NM',
  'MM',
  'RGP',
  'NET',
  'FM',
  'RM',
  'CP',
  'DM',
  'resource',
] as const;

/** The cluster log filter. A null component matches all components. */
export interface LogFilter {
  readonly component: ClusterLogComponent | null;
  /** Whether to show only warnings and errors. */
  readonly problemsOnly: boolean;
}

/** The filter that matches every line. */
export const emptyLogFilter: LogFilter = { component: null, problemsOnly: false };

/** Returns a localized explanation of a log line, followed by the ID of the related fact. */
export function explainLogLine({ type }: ClusterLogLine): string {
  return translate('cluster-log:window.about', { ...explainClusterLogLine(type, translate) });
}

/** Returns a description of the line's component and severity. */
export function describeComponentAndSeverity(line: ClusterLogLine): string {
  return [clusterLogComponentDescriptionKey(line.component), clusterLogLevelDescriptionKey(line.level)]
    .map((key) => translate(key, {}))
    .join(' ');
}

export function isFilterActive({ component, problemsOnly }: LogFilter): boolean {
  return component !== null || problemsOnly;
}

export function filterLogLines(
  lines: readonly ClusterLogLine[],
  filter: LogFilter,
): readonly ClusterLogLine[] {
  if (!isFilterActive(filter)) return lines;
  const { component, problemsOnly } = filter;
  return lines.filter(
    (line) =>
      (component === null || line.component === component) && (!problemsOnly || line.level !== 'INFO'),
  );
}
