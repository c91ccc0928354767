import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { listClusterNodes } from '#domain/selectors';
import { Button, Dialog, DualListBox, TextField } from '#ui';

export interface OwnersFieldProps {
  /**
   * The list to edit: a group's preferred owners, which are ordered and optional (P-5), or a resource's
   * possible owners, which are unordered and required.
   */
  readonly kind: 'preferred' | 'possible';
  readonly world: World;
  /** Node names. */
  readonly owners: readonly string[];
  readonly onChange: (owners: readonly string[]) => void;
}

/** Shows the owner nodes and a Modify button for changing them. */
export function OwnersField({ kind, world, owners, onChange }: OwnersFieldProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const [isModifying, setModifying] = useState(false);
  return (
    <>
      <div className="wizard-row">
        <TextField
          label={t(`field.${kind}Owners`)}
          value={owners.join(', ')}
          placeholder={kind === 'preferred' ? t('properties.noPreferred') : ''}
          isReadOnly
        />
        <Button onPress={() => setModifying(true)}>{t('button.modify')}</Button>
      </div>
      {isModifying ? (
        <OwnersDialog
          kind={kind}
          world={world}
          owners={owners}
          onChange={(chosen) => {
            onChange(chosen);
            setModifying(false);
          }}
          onClose={() => setModifying(false)}
        />
      ) : null}
    </>
  );
}

/** The Modify Preferred Owners or Modify Possible Owners dialog. */
function OwnersDialog({
  kind,
  world,
  owners,
  onChange,
  onClose,
}: OwnersFieldProps & { onClose: () => void }): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const [chosen, setChosen] = useState(owners);
  return (
    <Dialog
      title={t(kind === 'preferred' ? 'properties.modifyPreferred' : 'properties.modifyPossible')}
      width={32}
      onClose={onClose}
      onSubmit={() => onChange(chosen)}
      buttons={
        <>
          <Button type="submit" isDefault>
            {t('button.ok')}
          </Button>
          <Button onPress={onClose}>{t('button.cancel')}</Button>
        </>
      }
    >
      <DualListBox
        availableLabel={t('field.availableNodes')}
        chosenLabel={t(`field.${kind}Owners`)}
        options={listClusterNodes(world).map((node) => ({ id: node.name, label: node.name }))}
        chosenIds={chosen}
        onChange={setChosen}
        isOrdered={kind === 'preferred'}
      />
    </Dialog>
  );
}
