import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { listClusterNodes } from '#domain/selectors';
import { Button, DualListBox, FormDialog, TextField } from '#ui';

export interface OwnersFieldProps {
  /**
   * The list to edit: a group's preferred owners, which are ordered and optional (P-5), or a resource's
   * possible owners, which are unordered and required.
   */
  readonly kind: 'preferred' | 'possible';
  readonly world: World;
  /** Node names. */
  readonly value: readonly string[];
  readonly onChange: (owners: readonly string[]) => void;
}

/** Shows the owner nodes and a Modify button for changing them. */
export function OwnersField({ kind, world, value: owners, onChange }: OwnersFieldProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  // The selection in the Modify dialog, or null if the dialog is closed.
  const [chosen, setChosen] = useState<readonly string[] | null>(null);
  return (
    <>
      <div className="wizard-row">
        <TextField
          label={t(`field.${kind}Owners`)}
          value={owners.join(', ')}
          placeholder={kind === 'preferred' ? t('properties.noPreferred') : ''}
          isReadOnly
        />
        <Button onPress={() => setChosen(owners)}>{t('button.modify')}</Button>
      </div>
      {chosen === null ? null : (
        <FormDialog
          title={t(kind === 'preferred' ? 'properties.modifyPreferred' : 'properties.modifyPossible')}
          width={32}
          onOk={() => {
            onChange(chosen);
            setChosen(null);
          }}
          onCancel={() => setChosen(null)}
        >
          <DualListBox
            availableLabel={t('field.availableNodes')}
            chosenLabel={t(`field.${kind}Owners`)}
            options={listClusterNodes(world).map((node) => ({ id: node.name, label: node.name }))}
            chosenIds={chosen}
            onChange={setChosen}
            isOrdered={kind === 'preferred'}
          />
        </FormDialog>
      )}
    </>
  );
}
