import { useTranslation } from 'react-i18next';
import { getChecklistStepFormFields, getObjectiveFormFields, type LevelFileInput } from '#levels';
import { ActionButton } from '../shell/controls/button.tsx';
import {
  type ConditionOrFaultTarget,
  ConditionOrFaultTargetField,
  createConditionOrFaultTarget,
} from './condition-or-target-field.tsx';
import { createAppendEdits, type DraftState, type FileEdit, textFileOf } from './draft.ts';
import { toLevelKey } from './draft-errors.ts';
import { CheckboxGroupField, LevelSelectField } from './fields.tsx';
import { LevelTextField } from './level-text-field.tsx';
import { EditorItem, EditorList, EditorSection, RemoveButton } from './section.tsx';
import { useLevelDraft } from './use-level-draft.ts';

type Objective = LevelFileInput['objectives'][number];

/** Returns an unused ID, such as `goal-2`. */
export function nextUnusedId(prefix: string, taken: readonly string[]): string {
  let number = taken.length + 1;
  while (taken.includes(`${prefix}-${number}`)) number += 1;
  return `${prefix}-${number}`;
}

const forObjectives = getObjectiveFormFields();
const forSteps = getChecklistStepFormFields();
/** The values of an objective's `standing` key. */
const persistence = { automatic: undefined, standing: true, milestone: false } as const;
const persistenceIds = Object.keys(persistence) as readonly (keyof typeof persistence)[];

/** Edits the level's objectives, with their conditions, titles, hints and steps. */
export function ObjectivesSection() {
  const { t } = useTranslation('editor');
  const { draft, state } = useLevelDraft();
  const { objectives = [] } = state.level;
  const add = () => {
    const id = nextUnusedId(
      'goal',
      objectives.map((one) => one.id),
    );
    const need = createConditionOrFaultTarget(forObjectives, 'clusterFormed', { nodes: 2 });
    draft.edit([
      ...createAppendEdits('level.yaml', ['objectives'], objectives, [{ id, need }]),
      ...textEdits(state, ['objectives', id], { title: '', hints: ['', '', ''] }),
    ]);
  };
  return (
    <EditorSection
      id="objectives"
      values={[toLevelKey(['objectives'])]}
      title={t('objectives.title')}
      text={t('objectives.text')}
    >
      <EditorList addLabel={t('objectives.add')} onAdd={add}>
        {objectives.map((objective, index) => (
          <li key={objective.id}>
            <ObjectiveCard objective={objective} index={index} />
          </li>
        ))}
      </EditorList>
    </EditorSection>
  );
}

const textEdits = (
  { languages }: DraftState,
  path: readonly (string | number)[],
  value: unknown,
): readonly FileEdit[] => languages.map((language) => ({ file: textFileOf(language), path, value }));

function ObjectiveCard({ objective, index }: { readonly objective: Objective; readonly index: number }) {
  const { t } = useTranslation('editor');
  const { draft, state } = useLevelDraft();
  const { id, need, after = [] } = objective;
  const name = t('objectives.item', { number: index + 1 });
  const path = ['objectives', index];
  const before = state.level.objectives.slice(0, index);
  const remove = () => {
    // No field could clear a prerequisite that no longer exists.
    const dependents = state.level.objectives.flatMap((one, position) =>
      one.after?.includes(id)
        ? {
            file: 'level.yaml',
            path: ['objectives', position, 'after'],
            value: one.after.filter((other) => other !== id),
          }
        : [],
    );
    draft.edit([
      ...dependents,
      { file: 'level.yaml', path, value: undefined },
      ...textEdits(state, ['objectives', id], undefined),
    ]);
  };
  return (
    <EditorItem name={name}>
      <ConditionOrFaultTargetField
        label={t('objectives.what')}
        path={[...path, 'need']}
        value={need as unknown as ConditionOrFaultTarget}
        forms={forObjectives}
        labelKeyPrefix="need"
      />
      <LevelSelectField
        label={t('objectives.persistence.label')}
        valueKeys={[toLevelKey([...path, 'standing'])]}
        value={persistenceIds.find((one) => persistence[one] === objective.standing) ?? 'automatic'}
        options={persistenceIds.map((one) => ({ id: one, label: t(`objectives.persistence.${one}`) }))}
        onChange={(one) =>
          draft.edit([{ file: 'level.yaml', path: [...path, 'standing'], value: persistence[one] }])
        }
      />
      {before.length > 0 && (
        <CheckboxGroupField
          label={t('objectives.after')}
          valueKeys={[toLevelKey([...path, 'after'])]}
          values={after}
          options={before.map((one, position) => ({
            id: one.id,
            label: t('objectives.item', { number: position + 1 }),
          }))}
          onChange={(ids) => draft.edit([{ file: 'level.yaml', path: [...path, 'after'], value: ids }])}
        />
      )}
      <LevelTextField
        label={t('objectives.name')}
        path={['objectives', id, 'title']}
        read={({ objectives }) => objectives?.[id]?.title ?? ''}
      />
      {([0, 1, 2] as const).map((stage) => (
        <LevelTextField
          key={stage}
          label={t(`objectives.hint${(stage + 1) as 1 | 2 | 3}`)}
          path={['objectives', id, 'hints', stage]}
          lines={2}
          read={({ objectives }) => hintText(objectives?.[id]?.hints?.[stage])}
          write={parseHint}
        />
      ))}
      <Steps objective={objective} index={index} />
      <div className="app-row">
        <RemoveButton name={name} section="objectives" onRemove={remove} />
      </div>
    </EditorItem>
  );
}

/** Converts a hint to editable text. A list of steps becomes one step per line. */
const hintText = (hint: string | readonly string[] | undefined): string =>
  typeof hint === 'string' ? hint : (hint ?? []).join('\n');

function parseHint(typed: string): string | readonly string[] {
  const lines = typed.split('\n').filter((line) => line.trim() !== '');
  return lines.length > 1 ? lines : typed.trim();
}

/** Edits an objective's steps, which are checked off automatically during a run. */
function Steps({ objective, index }: { readonly objective: Objective; readonly index: number }) {
  const { t } = useTranslation('editor');
  const { draft, state } = useLevelDraft();
  const { id, steps = [] } = objective;
  const path = ['objectives', index, 'steps'];
  const add = () => {
    const step = nextUnusedId(
      'step',
      steps.map((one) => one.id),
    );
    const value = { id: step, need: createConditionOrFaultTarget(forSteps, 'cabled', {}) };
    draft.edit([
      ...createAppendEdits('level.yaml', path, steps, [value]),
      ...textEdits(state, ['objectives', id, 'steps', step], ''),
    ]);
  };
  const remove = (position: number, step: string) => {
    draft.edit([
      { file: 'level.yaml', path: steps.length === 1 ? path : [...path, position], value: undefined },
      ...textEdits(state, ['objectives', id, 'steps', step], undefined),
    ]);
  };
  return (
    <div className="editor-steps">
      {steps.length > 0 && <p>{t('objectives.steps')}</p>}
      {steps.map((step, position) => {
        const name = t('objectives.step', { number: position + 1 });
        return (
          <EditorItem key={step.id} name={name}>
            <ConditionOrFaultTargetField
              label={t('objectives.what')}
              path={[...path, position, 'need']}
              value={step.need as unknown as ConditionOrFaultTarget}
              forms={forSteps}
              labelKeyPrefix="need"
            />
            <LevelTextField
              label={t('objectives.name')}
              path={['objectives', id, 'steps', step.id]}
              read={({ objectives }) => objectives?.[id]?.steps?.[step.id] ?? ''}
            />
            <RemoveButton name={name} section="objectives" onRemove={() => remove(position, step.id)} />
          </EditorItem>
        );
      })}
      <ActionButton size="small" onPress={add}>
        {t('objectives.addStep')}
      </ActionButton>
    </div>
  );
}
