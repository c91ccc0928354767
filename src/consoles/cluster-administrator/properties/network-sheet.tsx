import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { ClusterNetwork, NetworkRole } from '#domain';
import { CheckBox, RadioGroup, TextField } from '#ui';
import { CommandSheet } from '../../shared/command-dialogs.tsx';
import { useDraft } from '../../shared/draft.ts';
import type { ClusterDialogProps } from '../cluster-dialog-props.ts';
import { createNetworkDraft, networkDraftToCommands } from '../model/network-draft.ts';
import { networkDisplayState } from '../model/states.ts';
import { ReadOnlyPropertyList } from './read-only-property-list.tsx';

const enabledRoles: readonly NetworkRole[] = ['client', 'internal', 'all'];

/** A network's property sheet, which sets its name, description and cluster role (U-34, W-1 to W-4). */
export function NetworkSheet({
  world,
  commands,
  network,
  onClose,
}: ClusterDialogProps & { network: ClusterNetwork }): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const { fields, change, bind } = useDraft(() => createNetworkDraft(network));
  const isUsed = fields.role !== 'disabled';
  const general = (
    <>
      <TextField label={t('field.name')} {...bind('name')} />
      <TextField label={t('field.description')} {...bind('description')} />
      <CheckBox isChecked={isUsed} onChange={(used) => change({ role: used ? 'all' : 'disabled' })}>
        {t('properties.enableNetwork')}
      </CheckBox>
      <div className="properties-indent">
        <RadioGroup
          label={t('properties.networkRole')}
          isDisabled={!isUsed}
          value={isUsed ? fields.role : null}
          onChange={(role) => change({ role })}
          options={enabledRoles.map((id) => ({ id, label: t(`role.${id}`) }))}
        />
      </div>
      <ReadOnlyPropertyList
        lines={[
          [t('field.state'), t(`state.${networkDisplayState(world, network.id).key}`)],
          [t('field.subnet'), network.subnet],
          [t('field.mask'), network.mask],
        ]}
      />
    </>
  );
  return (
    <CommandSheet
      title={t('properties.title', { name: network.name })}
      icon="network"
      hasApply
      showsWarnings
      commands={commands}
      changes={networkDraftToCommands(network, fields)}
      onClose={onClose}
      tabs={[{ id: 'general', label: t('tab.general'), content: general }]}
    />
  );
}
