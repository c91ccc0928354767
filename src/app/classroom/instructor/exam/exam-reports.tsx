import { CertificatesPage } from './certificates-page.tsx';
import type { ExamReportProps } from './exam-report-page.tsx';
import type { ExamSubpage } from './exam-subpage.ts';
import { PaperPage } from './paper-page.tsx';
import { QuestionAnalysisPage } from './question-analysis-page.tsx';
import type { SessionRequest } from './use-exam-session.ts';

/** Shows the selected page below the exam session dashboard. */
export function ExamReports({
  page,
  request,
  ...props
}: ExamReportProps & { readonly page: ExamSubpage; readonly request: SessionRequest }) {
  if (page === 'analysis') return <QuestionAnalysisPage {...props} />;
  if (page === 'certificates') return <CertificatesPage {...props} request={request} />;
  return <PaperPage key={page.paper} {...props} seat={page.paper} />;
}
