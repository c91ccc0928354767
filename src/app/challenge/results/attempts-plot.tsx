import { useTranslation } from 'react-i18next';
import type { Design, DesignAttempt } from '#domain';
import { hashOf } from '#kernel';
import type { CompiledLevel } from '#levels';
import { getChallengeRules } from '#session';
import { DesignPlot } from './design-plot.tsx';
import type { PlotPoint } from './plot-layout.ts';
import { useDesignScores } from './use-design-test.ts';
import type { Reference } from './use-references.ts';

/** Plots a run's attempts, and marks the design that counts. Missing scores are computed in a worker. */
export function AttemptsPlot(props: {
  readonly level: CompiledLevel;
  readonly attempts: readonly DesignAttempt[];
  readonly graded: Design | null;
  readonly references?: readonly Reference[];
  /** Whether a different test has priority. */
  readonly isPaused: boolean;
}) {
  const { t } = useTranslation('design-results');
  const { level, attempts, graded } = props;
  const gradedHash = hashOf(graded);
  const entries: (Omit<PlotPoint, 'scores'> & { readonly design: Design })[] = attempts
    .toSorted((a, b) => a.number - b.number)
    .map(({ number, design }) => ({
      id: String(number),
      label: t('attempt', { number }),
      kind: hashOf(design) === gradedHash ? 'current' : 'attempt',
      design,
    }));
  if (graded !== null && !entries.some(({ kind }) => kind === 'current'))
    entries.push({ id: 'submitted', label: t('submitted'), kind: 'current', design: graded });
  for (const { scores: _, ...reference } of props.references ?? [])
    entries.push({ ...reference, kind: 'reference' });
  const scores = useDesignScores(
    level,
    entries.map(({ design }) => design),
    props.isPaused,
  );
  const points = entries.flatMap((entry, index) =>
    scores[index] ? { ...entry, scores: scores[index] } : [],
  );
  const missing = entries.length - points.length;
  return (
    <>
      <DesignPlot goal={getChallengeRules(level)} points={points} />
      {missing > 0 && <p className="design-note">{t('plot.missing', { count: missing })}</p>}
    </>
  );
}
