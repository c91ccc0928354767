import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { ClusterNetwork, NetworkRole } from '#domain';
import { CheckBox, Icon, PropertySheet, RadioGroup, TextField } from '#ui';
import type { ClusterDialogProps } from '../cluster-dialog-props.ts';
import { createNetworkDraft, networkDraftToCommands } from '../model/network-draft.ts';
import { networkDisplayState } from '../model/states.ts';
import { ReadOnlyPropertyList } from './read-only-property-list.tsx';
import { usePropertySheet } from './use-property-sheet.ts';

const enabledRoles: readonly NetworkRole[] = ['client', 'internal', 'all'];

/** A network's property sheet, which sets its name, description and cluster role (U-34, W-1 to W-4). */
export function NetworkSheet({
  world,
  commands,
  network,
  onClose,
}: ClusterDialogProps & { network: ClusterNetwork }): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const { draft, change, frame } = usePropertySheet(
    () => createNetworkDraft(network),
    (current) => networkDraftToCommands(network, current),
    commands,
    onClose,
  );
  const isUsed = draft.role !== 'disabled';
  const general = (
    <>
      <TextField label={t('field.name')} value={draft.name} onChange={(name) => change({ name })} />
      <TextField
        label={t('field.description')}
        value={draft.description}
        onChange={(description) => change({ description })}
      />
      <CheckBox isChecked={isUsed} onChange={(used) => change({ role: used ? 'all' : 'disabled' })}>
        {t('properties.enableNetwork')}
      </CheckBox>
      <div className="properties-indent">
        <RadioGroup
          label={t('properties.networkRole')}
          isDisabled={!isUsed}
          value={isUsed ? draft.role : null}
          onChange={(id) => change({ role: enabledRoles.find((role) => role === id) ?? draft.role })}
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
    <PropertySheet
      title={t('properties.title', { name: network.name })}
      icon={<Icon name="network" />}
      {...frame}
      tabs={[{ id: 'general', label: t('tab.general'), content: general }]}
    />
  );
}
