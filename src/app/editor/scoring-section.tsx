import { useTranslation } from 'react-i18next';
import { getConstraintFormFields } from '#levels';
import { ConditionOrFaultTargetField } from './condition-or-target-field.tsx';
import { createAppendEdits } from './draft.ts';
import { toLevelKey } from './draft-errors.ts';
import { DebouncedTextField } from './fields.tsx';
import { EditorItem, EditorList, EditorSection, RemoveButton } from './section.tsx';
import { useLevelDraft } from './use-level-draft.ts';

const forms = getConstraintFormFields();

/** Edits the diagnosis allowance and the constraints of the briefing. */
export function ScoringSection() {
  const { t } = useTranslation('editor');
  const { draft, state } = useLevelDraft();
  const { constraints = [], diagnosisTime = '' } = state.level;
  const set = (path: readonly (string | number)[], value: unknown) =>
    draft.edit([{ file: 'level.yaml', path, value }]);
  const add = () =>
    draft.edit(createAppendEdits('level.yaml', ['constraints'], constraints, [{ kind: 'noInterruption' }]));
  return (
    <EditorSection
      id="scoring"
      values={[toLevelKey(['constraints'])]}
      title={t('scoring.title')}
      text={t('scoring.text')}
    >
      <div className="editor-row">
        <DebouncedTextField
          label={t('scoring.diagnosisTime')}
          valueKeys={[toLevelKey(['diagnosisTime'])]}
          value={diagnosisTime}
          hint={t('scoring.diagnosisHint')}
          onChange={(value) => set(['diagnosisTime'], value.trim() || undefined)}
        />
      </div>
      <EditorList addLabel={t('scoring.add')} onAdd={add}>
        {constraints.map((constraint, index) => {
          const name = t('scoring.item', { number: index + 1 });
          const path = ['constraints', index];
          return (
            <li key={name}>
              <EditorItem name={name}>
                <ConditionOrFaultTargetField
                  label={t('scoring.what')}
                  path={path}
                  value={constraint}
                  forms={forms}
                  labelKeyPrefix="constraint"
                />
                <div className="app-row">
                  <RemoveButton name={name} section="scoring" onRemove={() => set(path, undefined)} />
                </div>
              </EditorItem>
            </li>
          );
        })}
      </EditorList>
    </EditorSection>
  );
}
