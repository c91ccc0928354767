import { useTranslation } from 'react-i18next';
import { listSetupFaults, type SetupFault } from '#authoring';
import type { FileEdit } from './draft.ts';
import { toLevelKey } from './draft-errors.ts';
import { LevelSelectField } from './fields.tsx';
import { useLevelDraft } from './use-level-draft.ts';

type Path = FileEdit['path'];

/** Returns the edits that make the condition at `path` wait for the repair of a fault from the setup steps. */
export const selectSetupFault = (path: Path, { faultKind, target, edits }: SetupFault): readonly FileEdit[] =>
  [...edits, { path, value: { kind: 'initialFaultRepaired', faultKind, target } }].map((edit) => ({
    file: 'level.yaml',
    ...edit,
  }));

/** Chooses the fault of an `initialFaultRepaired` condition, and warns if the condition can never be met. */
export function SetupFaultField(props: {
  readonly path: Path;
  readonly value: Readonly<Record<string, unknown>>;
}) {
  const { t } = useTranslation(['editor', 'values']);
  const { draft, state } = useLevelDraft();
  const { path, value } = props;
  const faults = listSetupFaults(state.level);
  const selected = faults.findIndex(
    ({ faultKind, target, edits }) =>
      edits.length === 0 && faultKind === value['faultKind'] && target === value['target'],
  );
  const options = faults.map(({ faultKind, target }, index) => ({
    id: String(index),
    label: `${t(`values:faultKind.${faultKind}`)}: ${target}`,
  }));
  return (
    <LevelSelectField
      label={t('editor:field.faultKind')}
      valueKeys={['faultKind', 'target'].map((key) => toLevelKey([...path, key]))}
      value={String(selected)}
      options={
        selected < 0
          ? [{ id: '-1', label: String(value['target'] || t('editor:choice.none')) }, ...options]
          : options
      }
      onChange={(id) => {
        const fault = faults[Number(id)];
        if (fault !== undefined) draft.edit(selectSetupFault(path, fault));
      }}
      {...(selected < 0 && { hint: t('editor:objectives.noSetupFault') })}
    />
  );
}
