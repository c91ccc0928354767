import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { findNodeByName } from '#domain/selectors';
import { FormDialog, Icon, ListBox } from '#ui';
import { listReachableClusterNames } from '../model/connection.ts';

export interface BrowseClustersDialogProps {
  readonly world: World;
  /** The name of the server that the console runs on. */
  readonly node: string;
  readonly onOk: (cluster: string) => void;
  readonly onClose: () => void;
}

/** The Browse dialog of Open Connection, which lists the reachable clusters in the domain. */
export function BrowseClustersDialog({ world, node, onOk, onClose }: BrowseClustersDialogProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const from = findNodeByName(world, node);
  const clusters = from === undefined ? [] : listReachableClusterNames(world, from);
  const [chosen, setChosen] = useState(clusters[0]);
  return (
    <FormDialog
      title={t('openConnection.browseTitle')}
      width={24}
      blockedReason={chosen === undefined ? t('openConnection.noClusters') : ''}
      onOk={() => chosen !== undefined && onOk(chosen)}
      onCancel={onClose}
    >
      <ListBox
        label={t('openConnection.clusters', { domain: world.directory.netbiosName })}
        options={clusters.map((id) => ({ id, label: id, icon: <Icon name="cluster" /> }))}
        selectedIds={chosen === undefined ? [] : [chosen]}
        onSelect={([id]) => setChosen(id)}
        onOpen={onOk}
        emptyText={t('openConnection.noClusters')}
        rows={5}
      />
    </FormDialog>
  );
}
