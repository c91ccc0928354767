import { stock } from 'virtual:items';
import { useTranslation } from 'react-i18next';
import type { Exam } from '#exam';
import { selectTranslation } from '#i18n';
import { hrefOf } from '../../platform/routes/route.ts';
import {
  CERTIFICATIONS,
  CURRENT_EXAM,
  listExamCertifications,
  RETIRED_EXAMS,
} from '../../platform/routes/study-routes.ts';
import { useServices } from '../../platform/services.ts';
import { LinkButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';
import { CertificationNotice } from './certification-notice.tsx';
import { type ExamRecord, parseExamRecord } from './exam-record.ts';
import { examRoute } from './exam-route.ts';
import { useExamLengthAndAttemptsText } from './exam-summary.ts';
import { ReadinessLinks } from './readiness-links.tsx';
import './exams-screen.css';

/** The exams, sorted by duration. The shortest is first, because it serves as a quick self-assessment. */
const exams = stock.exams.toSorted((a, b) => a.minutes - b.minutes);

const isCurrent = (exam: Exam) => listExamCertifications(exam, stock.objectives).includes(CURRENT_EXAM);

const groups = [
  { id: 'current', certifications: [CURRENT_EXAM], members: exams.filter(isCurrent) },
  { id: 'retired', certifications: RETIRED_EXAMS, members: exams.filter((exam) => !isCurrent(exam)) },
] as const;

/** Lists the exams, with the current certification first, and the attempts remaining for each. */
export function ExamsScreen() {
  const { t } = useTranslation('exam');
  const { storage } = useServices();
  const records = useResolvedValue(
    () => Promise.all(exams.map(async ({ id }) => parseExamRecord(await storage.read(`exam:${id}`)))),
    'exams',
  );
  return (
    <div className="app-screen">
      <main className="app-page" id="main" tabIndex={-1}>
        <header className="app-page-header">
          <h1>{t('list.title')}</h1>
        </header>
        <p className="app-text">{t('list.lead')}</p>
        {groups.map(({ id, certifications, members }) => (
          <section key={id} className="exam-group">
            <h2>{t(`list.groups.${id}`)}</h2>
            <CertificationNotice exams={certifications} />
            <ul className="exam-list">
              {members.map((exam) => (
                <ExamRow
                  key={exam.id}
                  exam={exam}
                  record={records?.[exams.indexOf(exam)] ?? parseExamRecord(null)}
                />
              ))}
            </ul>
          </section>
        ))}
        <ReadinessLinks certifications={CERTIFICATIONS} />
      </main>
    </div>
  );
}

function ExamRow({ exam, record }: { readonly exam: Exam; readonly record: ExamRecord }) {
  const { t, i18n } = useTranslation('exam');
  const { facts, attempts } = useExamLengthAndAttemptsText(exam, record.begun);
  const text = selectTranslation(exam.text, i18n.language);
  const title = text?.title ?? exam.id;
  return (
    <Card as="li">
      <div>
        <h3>{title}</h3>
        <p>{text?.lead}</p>
        <p className="exam-list-facts">
          {facts} · {record.running === null ? attempts : t('list.running')}
        </p>
      </div>
      <LinkButton aria-label={`${t('list.open')}: ${title}`} href={hrefOf(examRoute(exam.id))}>
        {t('list.open')}
      </LinkButton>
    </Card>
  );
}
