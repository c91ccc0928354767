import { useTranslation } from 'react-i18next';
import { listSetupFaults } from '#authoring';
import type { FormField, FormFieldsByKind, LevelFileInput } from '#levels';
import { choiceLabelKeys, type FieldChoiceValue } from './choice-labels.ts';
import { toLevelKey } from './draft-errors.ts';
import type { FieldDefaults } from './field-defaults.ts';
import { CheckboxGroupField, DebouncedTextField, LevelSelectField, parseWholeNumber } from './fields.tsx';
import { listOfferedKinds, suitsGeneration } from './offered-kinds.ts';
import { SetupFaultField, selectSetupFault } from './setup-fault-field.tsx';
import { useLevelDraft } from './use-level-draft.ts';

/** A condition, constraint or fault target from `level.yaml`: a `kind` and the fields for that kind. */
export type ConditionOrFaultTarget = Readonly<Record<string, unknown>> & { readonly kind: string };

const defaultFor = ({ name, type, choices }: FormField, defaults: FieldDefaults): unknown =>
  defaults[name] ?? (type === 'number' ? 1 : type === 'choice' ? choices[0] : '');

/** Creates a value of the given kind, with defaults for all required fields. */
export function createConditionOrFaultTarget(
  forms: FormFieldsByKind,
  kind: string,
  defaults: FieldDefaults,
): ConditionOrFaultTarget {
  const fields = (forms[kind] ?? []).filter(({ optional }) => !optional);
  const values = fields.map((field) => [field.name, defaultFor(field, defaults)]);
  return { kind, ...Object.fromEntries(values) };
}

/** Edits a condition or fault target, with a drop-down list for its kind and inputs for its fields. */
export function ConditionOrFaultTargetField(props: {
  readonly label: string;
  readonly path: readonly (string | number)[];
  readonly value: ConditionOrFaultTarget;
  readonly forms: FormFieldsByKind;
  readonly labelKeyPrefix: 'need' | 'target' | 'constraint';
}) {
  const { t } = useTranslation('editor');
  const { draft, state } = useLevelDraft();
  const { path, value, forms } = props;
  const kinds = listOfferedKinds(state.level, forms, value.kind);
  const setKind = (kind: string) => {
    const [setupFault] = kind === 'initialFaultRepaired' ? listSetupFaults(state.level) : [];
    if (setupFault !== undefined) return draft.edit(selectSetupFault(path, setupFault));
    const defaults = {
      ...draft.getFieldDefaults(),
      fault: state.level.faults?.[0]?.id,
      cause: state.level.causes?.[0]?.id,
    };
    draft.edit([{ file: 'level.yaml', path, value: createConditionOrFaultTarget(forms, kind, defaults) }]);
  };
  const nameOf = (kind: string) => t(`${props.labelKeyPrefix}.${kind}` as 'need.clusterFormed');
  return (
    <div className="editor-row">
      <LevelSelectField
        label={props.label}
        valueKeys={[toLevelKey(path)]}
        value={value.kind}
        options={kinds.map((id) => ({ id, label: nameOf(id) }))}
        onChange={setKind}
      />
      <ConditionOrFaultTargetInputs path={path} value={value} forms={forms} />
    </div>
  );
}

/** The inputs for the fields of a condition or fault target. */
export function ConditionOrFaultTargetInputs({
  path,
  value,
  forms,
}: Pick<Parameters<typeof ConditionOrFaultTargetField>[0], 'path' | 'value' | 'forms'>) {
  if (value.kind === 'initialFaultRepaired') return <SetupFaultField path={path} value={value} />;
  return (forms[value.kind] ?? []).map((field) => (
    <ValueField key={field.name} field={field} path={[...path, field.name]} value={value[field.name]} />
  ));
}

/** Lists the faults that variants add. Variants in the same pool can share a fault ID. */
const listVariantFaultIds = ({ twists = [] }: LevelFileInput): readonly string[] => [
  ...new Set(twists.flatMap(({ from }) => from).flatMap(({ faults = [] }) => faults.map(({ id }) => id))),
];

function ValueField(props: {
  readonly field: FormField;
  readonly path: readonly (string | number)[];
  readonly value: unknown;
}) {
  const { t } = useTranslation(['editor', 'consoles-cluadmin', 'values']);
  const { draft, state } = useLevelDraft();
  const { name, type, choices, optional } = props.field;
  const label = t(`field.${name}` as 'field.nodes');
  const set = (value: unknown) => draft.edit([{ file: 'level.yaml', path: props.path, value }]);
  const options =
    name === 'fault'
      ? [
          ...(state.level.faults ?? []).map(({ id }, index) => ({
            id,
            label: t('faults.item', { number: index + 1 }),
          })),
          ...listVariantFaultIds(state.level).map((id) => ({ id, label: t('faults.ofVariant', { id }) })),
        ]
      : choices
          .filter((id) => id === props.value || suitsGeneration(state.level, id))
          .map((id) => ({
            id,
            label: t(choiceLabelKeys[id as FieldChoiceValue]),
          }));
  if (type === 'choices')
    return (
      <CheckboxGroupField
        label={label}
        valueKeys={[toLevelKey(props.path)]}
        values={Array.isArray(props.value) ? props.value : []}
        options={options}
        onChange={(ids) => set(ids.length === 0 ? undefined : ids)}
      />
    );
  const isSelected = options.some(({ id }) => id === props.value);
  if (name === 'fault' || options.length > 0)
    return (
      <LevelSelectField
        label={label}
        valueKeys={[toLevelKey(props.path)]}
        value={isSelected ? String(props.value) : ''}
        options={
          optional || !isSelected
            ? [{ id: '', label: t(optional ? 'choice.default' : 'choice.none') }, ...options]
            : options
        }
        onChange={(id) => set(id === '' ? undefined : id)}
      />
    );
  return (
    <DebouncedTextField
      label={label}
      valueKeys={[toLevelKey(props.path)]}
      inputMode={type === 'number' ? 'numeric' : 'text'}
      value={formatValue(props.value)}
      onChange={(typed) => set(parseValue(type, typed))}
      {...(type === 'texts' ? { hint: t('several') } : {})}
      {...(type === 'sides' ? { hint: t('sides'), lines: 2 } : {})}
    />
  );
}

/** Formats a list with commas, and a list of lists with one list per line. */
function formatValue(value: unknown): string {
  if (!Array.isArray(value)) return String(value ?? '');
  return value.map(formatValue).join(value.some(Array.isArray) ? '\n' : ', ');
}

const split = (text: string, separator: string): readonly string[] =>
  text
    .split(separator)
    .map((part) => part.trim())
    .filter(Boolean);

function parseValue(type: FormField['type'], typed: string): unknown {
  if (typed.trim() === '') return undefined;
  if (type === 'number') return parseWholeNumber(typed);
  if (type === 'sides') return split(typed, '\n').map((line) => split(line, ','));
  return type === 'texts' ? split(typed, ',') : typed.trim();
}
