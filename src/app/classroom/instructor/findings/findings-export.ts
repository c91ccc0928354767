import type { ClassFindings } from '#classroom';
import { t } from '#i18n';
import { formatYesNo } from '../../trainee/grade-text.ts';
import type { Table } from '../spreadsheet/table.ts';
import { listCommonFindings, listNotBegun } from './common-findings.ts';
import { nameFinding } from './finding-name.ts';

/** Returns one row for each trainee and finding, in the order of the list on the page. */
export function buildFindingsTable(
  { labs }: ClassFindings,
  activityNames: ReadonlyMap<string, string>,
): Table {
  const columns = ['name', 'activity', 'attempt', 'findingId', 'finding', 'corrected', 'status'] as const;
  return [
    columns.map((column) => t(`courses:column.${column}`)),
    ...listCommonFindings(labs).flatMap(({ kind, activity, occurrences }) =>
      occurrences.map(({ name, run, finding, isCorrected }) => [
        name,
        activityNames.get(activity) ?? '',
        run.attempt,
        finding.id,
        nameFinding(finding),
        formatYesNo(isCorrected),
        t(`courses:review.status.${kind}`),
      ]),
    ),
    ...labs.flatMap((lab) =>
      listNotBegun(lab).map((name) => [
        name,
        activityNames.get(lab.activity) ?? '',
        '',
        '',
        '',
        '',
        t('courses:review.status.notBegun'),
      ]),
    ),
  ];
}
