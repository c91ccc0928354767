import { stock } from 'virtual:items';
import { useTranslation } from 'react-i18next';
import type { Exam } from '#exam';
import { selectTranslation } from '#i18n';
import { hrefOf } from '../routes/route.ts';
import { useServices } from '../services/services.ts';
import { useResolvedValue } from '../shell/use-resolved-value.ts';
import { type ExamRecord, parseExamRecord } from './exam-record.ts';
import { examRoute } from './exam-route.ts';
import { useExamLengthAndAttemptsText } from './exam-summary.ts';

/** The exams, sorted by duration. The shortest is first, because it serves as a quick self-assessment. */
const exams = stock.exams.toSorted((a, b) => a.minutes - b.minutes);

/** Lists the available exams and the attempts remaining for each. */
export function ExamList() {
  const { t } = useTranslation('exam');
  const { storage } = useServices();
  const records = useResolvedValue(
    () => Promise.all(exams.map(async ({ id }) => parseExamRecord(await storage.read(`exam:${id}`)))),
    'exams',
  );
  return (
    <section aria-labelledby="exams">
      <h2 id="exams">{t('list.title')}</h2>
      <ul className="practice-list">
        {exams.map((exam, index) => (
          <Row key={exam.id} exam={exam} record={records?.[index] ?? parseExamRecord(null)} />
        ))}
      </ul>
    </section>
  );
}

function Row({ exam, record }: { readonly exam: Exam; readonly record: ExamRecord }) {
  const { t, i18n } = useTranslation('exam');
  const { facts, attempts } = useExamLengthAndAttemptsText(exam, record.begun);
  const title = selectTranslation(exam.text, i18n.language)?.title ?? exam.id;
  return (
    <li className="app-card practice-row">
      <div>
        <strong>{title}</strong>
        <p>
          {facts} · {record.running === null ? attempts : t('list.running')}
        </p>
      </div>
      <a className="app-button" aria-label={`${t('list.open')}: ${title}`} href={hrefOf(examRoute(exam.id))}>
        {t('list.open')}
      </a>
    </li>
  );
}
