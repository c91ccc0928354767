import { useTranslation } from 'react-i18next';
import { describeMissingPart } from '#content';
import type { ScoreReport, World } from '#domain';
import { getConditionProgress, listVisibleMissingParts } from '#domain/selectors';
import { translate } from '#i18n';
import type { LevelText } from '#levels';
import { CodeText } from '../../shell/code-text.tsx';
import { SectionCard } from '../../shell/controls/card.tsx';
import { formatMissingItems } from '../room/objectives/progress-text.ts';
import './case-cards.css';

interface Props {
  readonly world: World;
  readonly report: ScoreReport;
  readonly text: LevelText | null;
  /** The summaries and steps that a case already shows with its causes. */
  readonly explained: readonly string[];
}

function describeRemainder(world: World, objective: string): string {
  const need = world.goal.objectives.find(({ id }) => id === objective)?.predicate;
  if (need === undefined) return '';
  const progress = getConditionProgress(world, need);
  return progress.isAwaited ? '' : formatMissingItems(need, progress, translate);
}

const describeMissing = (world: World, objective: string): string =>
  world.goal.objectives
    .flatMap((one) => (one.id === objective ? listVisibleMissingParts(world, one) : []))
    .map((part) => describeMissingPart(part, translate))
    .join(' ');

/** Explains how to meet the objectives that the trainee was working on when the level failed. */
export function UnmetObjectivesCard({ world, report, text, explained }: Props) {
  const { t } = useTranslation('debrief');
  const unmet = report.objectives
    .filter(({ metAtMs, isBlocked }) => metAtMs === null && isBlocked !== true)
    .flatMap(({ id }) => {
      const objective = text?.objectives[id];
      if (objective === undefined) return [];
      const [, approach, steps = []] = objective.hints;
      return {
        title: objective.title,
        remaining: describeRemainder(world, id),
        missing: describeMissing(world, id),
        approach: [approach].flat().join(' '),
        steps: [steps].flat().filter((step) => !explained.includes(step)),
      };
    });
  if (report.outcome !== 'lost' || unmet.length === 0) return null;
  return (
    <SectionCard className="debrief-card case-card" title={t('objectives.unmet', { count: unmet.length })}>
      <p className="app-text">{t('objectives.aboutHints')}</p>
      {unmet.map(({ title, remaining, missing, approach, steps }) => (
        <div key={title}>
          <h3>
            <span lang={text?.lang}>{title}</span> {remaining !== '' && `(${remaining})`}
          </h3>
          {missing !== '' && <p>{missing}</p>}
          <p lang={text?.lang}>
            <CodeText text={approach} />
          </p>
          {steps.length > 0 && (
            <ul className="case-steps" lang={text?.lang}>
              {steps.map((step) => (
                <li key={step}>
                  <CodeText text={step} />
                </li>
              ))}
            </ul>
          )}
        </div>
      ))}
    </SectionCard>
  );
}
