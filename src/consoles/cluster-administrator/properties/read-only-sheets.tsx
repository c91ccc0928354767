import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { ComputerNode, NetworkId, NodeId } from '#domain';
import { Icon, type IconName, PropertySheet } from '#ui';
import type { ClusterDialogProps } from '../cluster-dialog-props.ts';
import { clusterInterfaces } from '../model/interfaces.ts';
import { interfaceDisplayState, nodeDisplayState } from '../model/states.ts';
import { ReadOnlyPropertyList } from './read-only-property-list.tsx';

/** A node's read-only property sheet: name, state, node number and Windows edition (U-33). */
export function NodeSheet({
  world,
  computer,
  onClose,
}: ClusterDialogProps & { computer: ComputerNode }): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  return (
    <ReadOnlySheet
      name={computer.name}
      icon="node"
      onClose={onClose}
      lines={[
        [t('field.name'), computer.name],
        [t('field.state'), t(`state.${nodeDisplayState(world, computer.id).key}`)],
        [t('field.nodeNumber'), String(computer.nodeNumber ?? '')],
        [t('field.version'), t(`properties.edition.${computer.edition}`)],
      ]}
    />
  );
}

/** A network interface's read-only property sheet: node, network, adapter, address and state. */
export function InterfaceSheet({
  world,
  nodeId,
  networkId,
  onClose,
}: ClusterDialogProps & { nodeId: NodeId; networkId: NetworkId }): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const found = clusterInterfaces(world).find(
    (each) => each.node.id === nodeId && each.network.id === networkId,
  );
  if (found === undefined) return null;
  return (
    <ReadOnlySheet
      name={`${found.network.name} - ${found.node.name}`}
      icon="interface"
      onClose={onClose}
      lines={[
        [t('field.node'), found.node.name],
        [t('field.network'), found.network.name],
        [t('field.adapter'), found.nic.name],
        [t('field.address'), found.nic.address],
        [t('field.state'), t(`state.${interfaceDisplayState(world, nodeId, networkId).key}`)],
      ]}
    />
  );
}

function ReadOnlySheet({
  name,
  icon,
  lines,
  onClose,
}: {
  name: string;
  icon: IconName;
  lines: readonly (readonly [string, string])[];
  onClose: () => void;
}): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  return (
    <PropertySheet
      title={t('properties.title', { name })}
      icon={<Icon name={icon} />}
      onOk={onClose}
      onCancel={onClose}
      tabs={[{ id: 'general', label: t('tab.general'), content: <ReadOnlyPropertyList lines={lines} /> }]}
    />
  );
}
