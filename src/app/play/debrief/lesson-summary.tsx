import { useTranslation } from 'react-i18next';
import type { ScoreReport } from '#domain';
import type { LevelText } from '#levels';
import { SectionCard } from '../../shell/controls/card.tsx';
import { GlossaryScope, GlossaryText } from '../../shell/glossary/glossary-text.tsx';
import type { CauseFinding } from './case-analysis.ts';
import { formatCauseName } from './case-cards.tsx';

/** The number of a lab's lessons that the first screen has room for. */
const MAX_LESSONS = 2;

/** Shows the root cause of a finished case and its takeaway, or the first lessons of any other lab. */
export function LessonSummary(props: {
  readonly findings: readonly CauseFinding[] | null;
  readonly text: LevelText | null;
  readonly diagnosis: ScoreReport['diagnosis'];
}) {
  const { t } = useTranslation('debrief');
  const { text, diagnosis } = props;
  const roots = (props.findings ?? []).filter(({ cause }) => cause.role === 'root');
  // Of several incidents, the trainee has the most to learn from one that they did not fix.
  const main = roots.find(({ isUnfixed }) => isUnfixed) ?? roots[0];
  const lessons = main?.takeaway ? [main.takeaway] : (text?.lessons ?? []).slice(0, main ? 1 : MAX_LESSONS);
  if (main === undefined && lessons.length === 0) return null;
  return (
    <SectionCard
      className="debrief-card debrief-lesson"
      title={t(main === undefined ? 'lessons.learned' : 'lessons.happened')}
    >
      {main !== undefined && (
        <p>
          <strong>{t('verdict.rootCause', { cause: formatCauseName(main), count: roots.length })}</strong>{' '}
          <span lang={main.lang}>{main.summary}</span>
        </p>
      )}
      <GlossaryScope texts={lessons}>
        {lessons.map((lesson) => (
          <p key={lesson}>
            {main !== undefined && <strong>{t('lessons.takeaway')} </strong>}
            <span lang={text?.lang}>
              <GlossaryText text={lesson} />
            </span>
          </p>
        ))}
      </GlossaryScope>
      {diagnosis !== undefined && (
        <p className="debrief-when">
          {t(`verdict.diagnosis.${diagnosis.isInjected ? 'injected' : diagnosis.grade}`)}
        </p>
      )}
    </SectionCard>
  );
}
