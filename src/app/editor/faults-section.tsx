import { useTranslation } from 'react-i18next';
import { faultKinds, faultSpecs } from '#domain';
import { getGenerationRules, isAvailableIn } from '#domain/selectors';
import { getObjectiveFormFields, type LevelFileInput } from '#levels';
import {
  type ConditionOrFaultTarget,
  ConditionOrFaultTargetField,
  ConditionOrFaultTargetInputs,
  createConditionOrFaultTarget,
} from './condition-or-target-field.tsx';
import { createAppendEdits } from './draft.ts';
import { toLevelKey } from './draft-errors.ts';
import { adaptTarget, getTargetForms } from './fault-targets.ts';
import { DebouncedTextField, LevelSelectField } from './fields.tsx';
import { nextUnusedId } from './objectives-section.tsx';
import { listOfferedKinds } from './offered-kinds.ts';
import { EditorItem, EditorList, EditorSection, RemoveButton } from './section.tsx';
import { useLevelDraft } from './use-level-draft.ts';

type Fault = NonNullable<LevelFileInput['faults']>[number];

const conditions = getObjectiveFormFields();

/** Edits the level's faults, including their targets and timing. */
export function FaultsSection() {
  const { t } = useTranslation('editor');
  const { draft, state } = useLevelDraft();
  const { faults = [] } = state.level;
  const add = () => {
    const value = {
      id: nextUnusedId(
        'fault',
        faults.map(({ id }) => id),
      ),
      kind: 'power',
      target: getGenerationRules(state.level).supportsExchange
        ? { kind: 'ownerOfEvs' }
        : { kind: 'node', node: state.level.computers[0]?.name },
      delay: ['5m', '10m'],
    };
    draft.edit(createAppendEdits('level.yaml', ['faults'], faults, [value]));
  };
  return (
    <EditorSection
      id="faults"
      values={[toLevelKey(['faults'])]}
      title={t('faults.title')}
      text={t('faults.text')}
    >
      <EditorList addLabel={t('faults.add')} onAdd={add}>
        {faults.map((fault, index) => (
          <li key={fault.id}>
            <FaultCard fault={fault} index={index} />
          </li>
        ))}
      </EditorList>
    </EditorSection>
  );
}

function FaultCard({ fault, index }: { readonly fault: Fault; readonly index: number }) {
  const { t } = useTranslation(['editor', 'values']);
  const { draft, state } = useLevelDraft();
  const path = ['faults', index];
  const name = t('editor:faults.item', { number: index + 1 });
  const set = (edits: Readonly<Record<string, unknown>>) =>
    draft.edit(
      Object.entries(edits).map(([key, value]) => ({ file: 'level.yaml', path: [...path, key], value })),
    );
  const { delay, when } = fault;
  const target = fault.target as unknown as ConditionOrFaultTarget;
  return (
    <EditorItem name={name}>
      <LevelSelectField
        label={t('editor:faults.what')}
        valueKeys={[toLevelKey([...path, 'kind'])]}
        value={fault.kind}
        options={faultKinds
          .filter((id) => id === fault.kind || isAvailableIn(state.level, faultSpecs[id]))
          .map((id) => ({ id, label: t(`values:faultKind.${id}`) }))}
        onChange={(kind) =>
          set({ kind, target: adaptTarget(kind, target, state.level, draft.getFieldDefaults()) })
        }
      />
      <ConditionOrFaultTargetField
        label={t('editor:faults.target')}
        path={[...path, 'target']}
        value={target}
        forms={getTargetForms(fault.kind, target)}
        labelKeyPrefix="target"
      />
      <LevelSelectField
        label={t('editor:faults.when')}
        valueKeys={[toLevelKey([...path, 'when'])]}
        value={when?.kind ?? ''}
        options={['', ...listOfferedKinds(state.level, conditions, when?.kind)].map((id) => ({
          id,
          label:
            id === '' ? t('editor:faults.always') : t(`editor:need.${id}` as 'editor:need.clusterFormed'),
        }))}
        onChange={(kind) =>
          set({
            when:
              kind === ''
                ? undefined
                : createConditionOrFaultTarget(conditions, kind, draft.getFieldDefaults()),
          })
        }
      />
      {when !== undefined && (
        <div className="editor-row">
          <ConditionOrFaultTargetInputs
            path={[...path, 'when']}
            value={when as unknown as ConditionOrFaultTarget}
            forms={conditions}
          />
        </div>
      )}
      <DelayFields path={[...path, 'delay']} delay={delay} onChange={(value) => set({ delay: value })} />
      <div className="app-row">
        <RemoveButton
          name={name}
          section="faults"
          onRemove={() => {
            draft.edit([{ file: 'level.yaml', path, value: undefined }]);
          }}
        />
      </div>
    </EditorItem>
  );
}

/** Edits a fault's minimum and maximum delay. */
function DelayFields(props: {
  readonly path: readonly (string | number)[];
  readonly delay: Fault['delay'];
  readonly onChange: (delay: readonly [string, string]) => void;
}) {
  const { t } = useTranslation(['editor']);
  const { delay, onChange } = props;
  return (
    <div className="editor-row">
      {([0, 1] as const).map((end) => (
        <DebouncedTextField
          key={end}
          label={t(end === 0 ? 'editor:faults.from' : 'editor:faults.to')}
          valueKeys={[toLevelKey([...props.path, end])]}
          value={delay[end]}
          hint={t('editor:setting.spanHint')}
          onChange={(value) => onChange(end === 0 ? [value.trim(), delay[1]] : [delay[0], value.trim()])}
        />
      ))}
    </div>
  );
}
