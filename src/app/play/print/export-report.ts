import { type ReportContents, renderReport } from '#report';
import { createRunbook, type Session } from '#session';
import { download } from '../../shell/download.ts';
import { getWording } from './wording.ts';

/** Downloads a run's runbook, after the documentation of its cluster if that is given. */
export function exportReport(
  session: Session,
  contents: Omit<ReportContents, 'runbook'>,
  fileName: string,
): void {
  const page = renderReport({ ...contents, runbook: createRunbook(session) }, getWording());
  download(`${fileName}.html`, new Blob([page], { type: 'text/html' }));
}
