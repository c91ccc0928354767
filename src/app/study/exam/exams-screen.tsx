import { stock } from 'virtual:items';
import { useTranslation } from 'react-i18next';
import type { Exam } from '#exam';
import { selectTranslation } from '#i18n';
import { hrefOf } from '../../platform/routes/route.ts';
import {
  CURRENT_EXAM,
  listExamCertifications,
  RETIRED_EXAMS,
  readinessRoute,
} from '../../platform/routes/study-routes.ts';
import { useServices } from '../../platform/services.ts';
import { LinkButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';
import { CertificationNotice } from './certification-notice.tsx';
import { type ExamRecord, hasExpired, parseExamRecord } from './exam-record.ts';
import { examRoute, FUNDAMENTALS_EXAM } from './exam-route.ts';
import { useExamLengthAndAttemptsText } from './exam-summary.ts';
import { ReadinessLinkList } from './readiness-links.tsx';
import { RetiredExams } from './retired-exams.tsx';
import './exams-screen.css';

const exams = stock.exams.toSorted((a, b) => a.minutes - b.minutes);
const current = exams.filter((exam) => listExamCertifications(exam, stock.objectives).includes(CURRENT_EXAM));
const own = exams.filter(({ id }) => id === FUNDAMENTALS_EXAM);
const retired = exams.filter((exam) => !current.includes(exam) && !own.includes(exam));

/** Lists the exams and the attempts remaining for each. Those for the retired Microsoft exams are folded. */
export function ExamsScreen() {
  const { t } = useTranslation(['exam', 'study']);
  const { storage } = useServices();
  const records = useResolvedValue(
    () => Promise.all(exams.map(async ({ id }) => parseExamRecord(await storage.read(`exam:${id}`)))),
    'exams',
  );
  const recordOf = (exam: Exam) => records?.[exams.indexOf(exam)] ?? parseExamRecord(null);
  const renderList = (members: readonly Exam[]) => (
    <ul className="exam-list">
      {members.map((exam) => (
        <ExamRow key={exam.id} exam={exam} record={recordOf(exam)} />
      ))}
    </ul>
  );
  return (
    <div className="app-screen">
      <main className="app-page" id="main" tabIndex={-1}>
        <header className="app-page-header">
          <h1>{t('list.title')}</h1>
        </header>
        <p className="app-text">{t('list.lead')}</p>
        <section className="exam-group">
          <h2>{t('list.groups.current')}</h2>
          {renderList(current)}
          <CertificationNotice exams={[CURRENT_EXAM]} />
          <div className="app-row">
            <LinkButton href={hrefOf(readinessRoute(CURRENT_EXAM))}>{t('list.readiness')}</LinkButton>
          </div>
        </section>
        <section className="exam-group">
          <h2>{t('list.groups.own')}</h2>
          {renderList(own)}
        </section>
        <RetiredExams isOpen={retired.some((exam) => recordOf(exam).running !== null)}>
          <CertificationNotice exams={RETIRED_EXAMS} />
          {renderList(retired)}
          <p className="app-text">{t('study:readiness.sectionLead')}</p>
          <ReadinessLinkList certifications={RETIRED_EXAMS} />
        </RetiredExams>
      </main>
    </div>
  );
}

function ExamRow({ exam, record }: { readonly exam: Exam; readonly record: ExamRecord }) {
  const { t, i18n } = useTranslation('exam');
  const { facts, attempts } = useExamLengthAndAttemptsText(exam, record.begun);
  const text = selectTranslation(exam.text, i18n.language);
  const title = text?.title ?? exam.id;
  const { running } = record;
  const state = running && t(hasExpired(running, exam, Date.now()) ? 'list.expired' : 'list.running');
  return (
    <Card as="li">
      <div>
        <h3>{title}</h3>
        <p>{text?.lead}</p>
        <p className="exam-list-facts">
          {facts} · {state ?? attempts}
        </p>
      </div>
      <LinkButton aria-label={`${t('list.open')}: ${title}`} href={hrefOf(examRoute(exam.id))}>
        {t('list.open')}
      </LinkButton>
    </Card>
  );
}
