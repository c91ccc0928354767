import { useTranslation } from 'react-i18next';
import type { ScoreReport } from '#domain';
import type { LevelText } from '#levels';
import './case-cards.css';

interface Props {
  readonly report: ScoreReport;
  readonly text: LevelText | null;
  /** The steps that a case already lists with its causes. */
  readonly fixSteps: readonly string[];
}

/** Explains how to meet the objectives that the trainee was working on when the level failed. */
export function UnmetObjectivesCard({ report, text, fixSteps }: Props) {
  const { t } = useTranslation('debrief');
  const unmet = report.objectives
    .filter(({ metAtMs, isBlocked }) => metAtMs === null && isBlocked !== true)
    .flatMap(({ id }) => text?.objectives[id] ?? [])
    .map(({ title, hints: [, approach, steps = []] }) => ({
      title,
      approach: [approach].flat().join(' '),
      steps: [steps].flat().filter((step) => !fixSteps.includes(step)),
    }));
  if (report.outcome !== 'lost' || unmet.length === 0) return null;
  return (
    <section className="app-card debrief-card case-card" aria-labelledby="unmet-objectives">
      <h2 id="unmet-objectives">{t('objectives.unmet', { count: unmet.length })}</h2>
      {unmet.map(({ title, approach, steps }) => (
        <div key={title} lang={text?.lang}>
          <h3>{title}</h3>
          <p>{approach}</p>
          {steps.length > 0 && (
            <ul className="case-steps">
              {steps.map((step) => (
                <li key={step}>{step}</li>
              ))}
            </ul>
          )}
        </div>
      ))}
    </section>
  );
}
