import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { ExamEvidence } from '#exam';
import { canOpenRoute } from '../../platform/routes/page-host.ts';
import { SelfIssuedCertificate } from './certificate.tsx';
import { useExamPageContext } from './exam-page-context.ts';
import { offersCertificate } from './passing-score.ts';
import { ResultView } from './result-view.tsx';

interface ResultProps {
  readonly evidence: ExamEvidence;
  readonly number: string;
  /** The subpage: `certificate`, a lab's level ID, or null for the result itself. */
  readonly part: string | null;
  readonly missing: ReactNode;
}

/** Shows a self-administered exam's result, its certificate or the debrief of one of its labs. */
export function LocalResultPage({ evidence, number, part, missing }: ResultProps) {
  const { t } = useTranslation('exam');
  const { pageOf } = useExamPageContext();
  const partOf = (...parts: readonly string[]) => pageOf(number, ...parts);
  if (part === 'certificate' && offersCertificate(evidence))
    return <SelfIssuedCertificate evidence={evidence} back={partOf()} />;
  const note = canOpenRoute({ screen: 'practice' }) && { note: t('result.again') };
  return <ResultView evidence={evidence} part={part} missing={missing} partOf={partOf} {...note} />;
}
