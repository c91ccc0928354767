import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Cluster, World } from '#domain';
import { findResourceByName, getQuorumFolder, isSignatureRecognized, quorumOwner } from '#domain/selectors';
import { Button, ListBox, NumberField, Select, TextField } from '#ui';
import { CommandSheet } from '../../shared/command-dialogs.tsx';
import { type Draft, useDraft } from '../../shared/draft.ts';
import { getRejectionMessage } from '../../shared/reason-text.ts';
import type { CommandRunner } from '../../shared/use-commands.tsx';
import type { ClusterDialogProps } from '../cluster-dialog-props.ts';
import {
  type ClusterDraft,
  clusterDraftToCommands,
  createClusterDraft,
  listInternalNetworkNames,
  listQuorumCapableResources,
  shiftNetworkPriority,
} from '../model/cluster-draft.ts';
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

interface ClusterSheetPageProps extends Draft<ClusterDraft> {
  readonly world: World;
  readonly commands: CommandRunner;
}

/** The Quorum tab: the quorum resource, the log location and the size at which the log resets. */
function QuorumPage({ world, commands, fields, change }: ClusterSheetPageProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const chosen = findResourceByName(world, fields.quorum);
  const disk =
    chosen?.parameters.disk === undefined || !isSignatureRecognized(world, chosen.parameters)
      ? undefined
      : world.entities.disk[chosen.parameters.disk];
  const owner = quorumOwner(world);
  const problem =
    fields.quorum === ''
      ? ''
      : getRejectionMessage(
          commands.query({ type: 'setQuorum', resource: fields.quorum, maxLogSizeKb: fields.maxLogSizeKb }),
        );
  return (
    <>
      <Select
        label={t('field.quorumResource')}
        options={listQuorumCapableResources(world, commands.query).map(({ name }) => ({
          id: name,
          label: name,
        }))}
        value={fields.quorum === '' ? null : fields.quorum}
        onChange={(quorum) => change({ quorum })}
        error={problem === '' ? undefined : problem}
      />
      <ReadOnlyPropertyList
        lines={[
          [t('field.partition'), disk?.volume ? `${disk.volume.letter}:` : ''],
          [t('field.rootPath'), getQuorumFolder(world, disk?.volume?.letter ?? '')],
          [t('field.node'), owner === null ? '' : (world.entities.node[owner]?.name ?? '')],
        ]}
      />
      <NumberField
        label={t('field.resetLog')}
        value={fields.maxLogSizeKb}
        onChange={(maxLogSizeKb) => change({ maxLogSizeKb })}
        min={1}
        max={999_999}
        unit={t('unit.kilobytes')}
      />
    </>
  );
}

/** The Network Priority tab, which orders the networks used for internal cluster traffic (W-38). */
function NetworkPriorityPage({ world, fields, change }: ClusterSheetPageProps): ReactNode {
  const { t } = useTranslation(['consoles-cluadmin', 'ui']);
  const [selected, setSelected] = useState<string | null>(null);
  const listed = listInternalNetworkNames(world, fields);
  const at = selected === null ? -1 : listed.indexOf(selected);
  const button = (step: -1 | 1) => {
    const isDisabled = at < 0 || listed[at + step] === undefined;
    return (
      <Button
        keepsFocus
        isDisabled={isDisabled}
        reason={at < 0 ? t('properties.selectNetwork') : undefined}
        onPress={() =>
          selected !== null &&
          change({ networks: shiftNetworkPriority(fields.networks, listed, selected, step) })
        }
      >
        {t(step < 0 ? 'ui:dual.moveUp' : 'ui:dual.moveDown')}
      </Button>
    );
  };
  return (
    <>
      <ListBox
        label={t('properties.priorityHint')}
        options={listed.map((name) => ({ id: name, label: name }))}
        selectedIds={at < 0 || selected === null ? [] : [selected]}
        onSelect={([id]) => setSelected(id ?? null)}
        rows={5}
      />
      <div className="wizard-row">
        {button(-1)}
        {button(1)}
      </div>
    </>
  );
}
