import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Cluster } from '#domain';
import { TextField } from '#ui';
import { CommandSheet } from '../../shared/command-dialogs.tsx';
import { useDraft } from '../../shared/draft.ts';
import type { ClusterDialogProps } from '../cluster-dialog-props.ts';
import { type ClusterDraft, clusterDraftToCommands, createClusterDraft } from '../model/cluster-draft.ts';
import { NetworkPriorityPage, QuorumPage } from './cluster-pages.tsx';
import { ReadOnlyPropertyList } from './read-only-property-list.tsx';

/** The cluster's property sheet, with General, Quorum, Network Priority and Security tabs (U-30). */
export function ServerClusterSheet(props: ClusterDialogProps): ReactNode {
  const { cluster } = props.world;
  const draft = createClusterDraft(props.world);
  return cluster === null || draft === null ? null : (
    <OpenSheet {...props} cluster={cluster} initial={draft} />
  );
}

function OpenSheet({
  world,
  commands,
  onClose,
  cluster,
  initial,
}: ClusterDialogProps & { cluster: Cluster; initial: ClusterDraft }): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const draft = useDraft(initial);
  const page = { world, commands, ...draft };
  return (
    <CommandSheet
      title={t('properties.title', { name: cluster.name })}
      icon="cluster"
      hasApply
      showsWarnings
      commands={commands}
      changes={clusterDraftToCommands(world, draft.fields)}
      onClose={onClose}
      tabs={[
        {
          id: 'general',
          label: t('tab.general'),
          content: (
            <>
              <TextField
                label={t('field.clusterName')}
                {...draft.bind('name')}
                description={t('properties.renameHint')}
              />
              <ReadOnlyPropertyList lines={[[t('field.domain'), cluster.domain]]} />
            </>
          ),
        },
        { id: 'quorum', label: t('tab.quorum'), content: <QuorumPage {...page} /> },
        { id: 'priority', label: t('tab.networkPriority'), content: <NetworkPriorityPage {...page} /> },
        {
          id: 'security',
          label: t('tab.security'),
          content: (
            <>
              <ReadOnlyPropertyList lines={[[t('field.serviceAccount'), cluster.serviceAccount]]} />
              <p>{t('properties.securityHint')}</p>
            </>
          ),
        },
      ]}
    />
  );
}
