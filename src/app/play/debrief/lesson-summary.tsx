import { useTranslation } from 'react-i18next';
import type { ScoreReport, World } from '#domain';
import { gradeCauseDiagnosis } from '#domain/selectors';
import type { LevelText } from '#levels';
import { CodeText } from '../../shell/code-text.tsx';
import { SectionCard } from '../../shell/controls/card.tsx';
import { GlossaryScope, GlossaryText } from '../../shell/glossary/glossary-text.tsx';
import type { CauseFinding } from './case-analysis.ts';
import { formatCauseName } from './case-cards.tsx';
import { describeColleagueMistakes } from './colleague-mistakes.ts';
import type { EventFormatter } from './event-formatter.ts';
import { findCostliestInjectedFault } from './injected-faults.ts';
import { formatUserMinutes } from './verdict-text.ts';

/** The number of a lab's lessons that the first screen has room for. Below gold, the advice needs room too. */
const MAX_LESSONS = { gold: 3, other: 2 } as const;

/** The summary of a custom lab's cause can be only the name of its fault. */
const toSentence = (text: string): string =>
  /^$|[.!?][”“"')]?$/.test(text.trim()) ? text : `${text.trim()}.`;

interface LessonSummaryProps {
  readonly world: World;
  readonly findings: readonly CauseFinding[] | null;
  readonly text: LevelText | null;
  readonly report: ScoreReport;
  readonly formatEvent: EventFormatter;
}

/** Selects the root cause and the lessons that the first screen shows. */
export function selectSummary({ world, findings, text, report }: Omit<LessonSummaryProps, 'formatEvent'>) {
  const roots = (findings ?? []).filter(({ cause }) => cause.role === 'root');
  const { diagnosis } = report;
  const reported = roots.find(
    ({ cause }) => diagnosis != null && gradeCauseDiagnosis(diagnosis, cause).grade === 'correct',
  );
  // Of several unreported incidents, the trainee has the most to learn from one that they did not fix.
  const main = reported ?? roots.find(({ isUnfixed }) => isUnfixed) ?? roots[0];
  const maxLessons = MAX_LESSONS[report.medal === 'gold' ? 'gold' : 'other'];
  const labLessons = [...describeColleagueMistakes(world, text), ...(text?.lessons ?? [])];
  const lessons = main?.takeaway ? [main.takeaway] : labLessons.slice(0, main ? 1 : maxLessons);
  return { main, others: roots.filter((root) => root !== main), lessons };
}

/** Shows the root cause of a finished case and its takeaway, or else a colleague's mistakes and the first lessons. */
export function LessonSummary(props: LessonSummaryProps) {
  const { t } = useTranslation('debrief');
  const { text } = props;
  const { diagnosis } = props.report;
  const { main, others, lessons } = selectSummary(props);
  const injected = findCostliestInjectedFault(props, props.report);
  if (main === undefined && lessons.length === 0) return null;
  return (
    <SectionCard
      className="debrief-card debrief-lesson"
      title={t(main === undefined ? 'lessons.learned' : 'lessons.happened')}
    >
      {main !== undefined && (
        <p>
          <strong>{t('verdict.rootCause', { cause: formatCauseName(main.cause) })}</strong>{' '}
          <span lang={main.lang}>
            <CodeText text={toSentence(main.summary ?? '')} />
          </span>{' '}
          {diagnosis?.incidents === undefined
            ? diagnosis && t(`verdict.diagnosis.${diagnosis.isInjected ? 'injected' : diagnosis.grade}`)
            : t('verdict.diagnosis.count', {
                correct: diagnosis.incidents.filter((one) => one.diagnosis?.grade === 'correct').length,
                all: diagnosis.incidents.length,
              })}
        </p>
      )}
      {main !== undefined && injected !== undefined && (
        <p>{t('lessons.injected', { minutes: formatUserMinutes(injected.userMs), fault: injected.text })}</p>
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
      {others.length > 0 && props.report.medal !== 'gold' && (
        <p className="debrief-when">
          {t('lessons.otherCauses', {
            count: others.length,
            causes: others.map(({ cause }) => formatCauseName(cause)).join(' · '),
          })}
        </p>
      )}
    </SectionCard>
  );
}
