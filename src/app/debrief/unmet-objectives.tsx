import { useTranslation } from 'react-i18next';
import type { ScoreReport } from '#domain';
import type { LevelText } from '#levels';
import './case-cards.css';

/** Explains how to meet the objectives that the trainee was working on when the level failed. */
export function UnmetObjectivesCard(props: {
  readonly report: ScoreReport;
  readonly text: LevelText | null;
}) {
  const { t } = useTranslation('debrief');
  const { report, text } = props;
  const unmet = report.objectives
    .filter(({ metAtMs, isBlocked }) => metAtMs === null && isBlocked !== true)
    .flatMap(({ id }) => text?.objectives[id] ?? []);
  // A case lists its steps with its causes.
  const isCase = report.unfixedCauses !== undefined;
  if (report.outcome !== 'lost' || unmet.length === 0) return null;
  return (
    <section className="app-card debrief-card case-card" aria-labelledby="unmet-objectives">
      <h2 id="unmet-objectives">{t('objectives.unmet', { count: unmet.length })}</h2>
      {unmet.map(({ title, hints: [, approach, steps] }) => (
        <div key={title} lang={text?.lang}>
          <h3>{title}</h3>
          <p>{[approach].flat().join(' ')}</p>
          {!isCase && (
            <ul className="case-steps">
              {[steps].flat().map((step) => (
                <li key={step}>{step}</li>
              ))}
            </ul>
          )}
        </div>
      ))}
    </section>
  );
}
