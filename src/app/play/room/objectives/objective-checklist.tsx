import { useTranslation } from 'react-i18next';
import type { ConditionProgress, StepCondition } from '#domain/selectors';
import { translate } from '#i18n';
import type { ObjectiveView } from '#session';
import { formatProgress, formatRequiredItemName } from './progress-text.ts';

/** A live checklist of an objective's steps or, if it has none, its required items. */
export function ObjectiveChecklist(props: {
  readonly view: ObjectiveView;
  readonly names: Readonly<Record<string, string>> | undefined;
}) {
  const { view, names } = props;
  if (view.steps.length === 0) return <RequiredItems condition={view.need} progress={view.progress} />;
  return (
    <ul className="steps">
      {view.steps.map(({ id, isDone, need, progress }) => (
        <ChecklistItem
          key={id}
          isComplete={isDone}
          name={names?.[id] ?? id}
          detail={isDone ? '' : formatProgress(need, progress, translate)}
        />
      ))}
    </ul>
  );
}

function RequiredItems({
  condition,
  progress,
}: {
  readonly condition: StepCondition;
  readonly progress: ConditionProgress;
}) {
  const { t } = useTranslation('room');
  const { done, wanted, parts, isAwaited } = progress;
  // The objective bar already says what to wait for.
  if (isAwaited) return null;
  return (
    <>
      {wanted > 1 && (
        <p className="steps-note">
          {t(condition.kind === 'redundancyRestored' ? 'progress.redundancy' : 'progress.count', {
            done,
            wanted,
          })}
        </p>
      )}
      {parts.length > 0 && (
        <ul className="steps steps-parts">
          {parts.map(({ name, isSatisfied }) => (
            <ChecklistItem
              key={name}
              isComplete={isSatisfied}
              name={formatRequiredItemName(condition, name, translate)}
              detail=""
            />
          ))}
        </ul>
      )}
    </>
  );
}

function ChecklistItem(props: {
  readonly isComplete: boolean;
  readonly name: string;
  readonly detail: string;
}) {
  const { t } = useTranslation('room');
  const { isComplete, name, detail } = props;
  return (
    <li className="step" data-done={isComplete}>
      <span aria-hidden="true" className="step-sign">
        {isComplete ? '✓' : '○'}
      </span>
      <span>
        {name}
        <span className="u-hidden"> ({t(isComplete ? 'progress.there' : 'progress.notThere')})</span>
        {detail !== '' && <span className="step-detail"> {detail}</span>}
      </span>
    </li>
  );
}
