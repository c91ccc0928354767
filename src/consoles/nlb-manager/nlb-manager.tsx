import type { TFunction } from 'i18next';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command, NlbCluster, NlbHost, World } from '#domain';
import { findNlbHostByName, getNlbPhase } from '#domain/selectors';
import {
  ConsoleFrame,
  type ListColumn,
  ListView,
  type MenuEntry,
  SplitPane,
  StatusBar,
  type TreeNode,
  TreeView,
  useRefreshFlash,
  useRetainedState,
} from '#ui';
import { ActionMenuBar } from '../shared/action-menu-bar.tsx';
import { ConfirmationBox } from '../shared/confirmation-box.tsx';
import type { ConsoleProps } from '../shared/console-props.ts';
import { type CommandRunner, useCommands } from '../shared/use-commands.tsx';
import { NlbClusterSheet } from './cluster-sheet.tsx';
import { NlbConnectDialog } from './connect-dialog.tsx';
import { ControlPortsDialog } from './control-ports.tsx';
import { HostSheet } from './host-sheet.tsx';
import { getHostStatusReport, type HostStatusReport } from './host-status.ts';
import { NlbLogPane, type NlbQueryResult } from './nlb-log.tsx';
import { buildClusterMenu, buildHostMenu, hostNames, type NlbDialogRequest } from './nlb-menu.ts';
import { NlbWizard } from './nlb-wizard.tsx';
import '../shared/windows-consoles.css';

type Translate = TFunction<'consoles-nlb'>;

/** Network Load Balancing Manager, which creates and controls the NLB cluster from any server (B-1, B-20). */
export function NlbManager({ session, world, node: from }: ConsoleProps): ReactNode {
  const { t } = useTranslation('consoles-nlb');
  const commands = useCommands(session);
  const [dialog, setDialog] = useRetainedState<NlbDialogRequest | null>('dialog', null);
  const [selected, setSelected] = useRetainedState<string | null>('selected', null);
  const [expanded, setExpanded] = useRetainedState<readonly string[]>('expanded', ['root', 'cluster']);
  const [isRemoved, setRemoved] = useRetainedState('isRemoved', false);
  const [answers, setAnswers] = useState<readonly NlbQueryResult[]>([]);
  const nlb = isRemoved ? undefined : world.nlb;
  const hosts = nlb?.hosts.map((host) => hostRow(world, nlb, host, from)) ?? [];
  const findRow = (id: string | null) => hosts.find((row) => row.id === id);
  const menus = {
    world,
    from,
    commands,
    t,
    openDialog: setDialog,
    isShown: nlb !== undefined,
    removeFromView: () => setRemoved(true),
    queryHosts: (nodes: readonly string[]) =>
      setAnswers((before) => [...before, ...nodes.flatMap((node) => queryHost(world, node, from))]),
  };
  const cluster = buildClusterMenu(menus);
  const menuForHost = (id: string | null) => buildHostMenu(menus, findRow(id)?.name ?? null);
  const clusterContextMenu: readonly MenuEntry[] = [
    ...cluster,
    { id: 'line-refresh', kind: 'separator' },
    { id: 'refresh', label: t('menu.refresh'), onAction: useRefreshFlash() },
  ];
  const selectedHost = findRow(selected)?.id ?? null;
  // The clicked row is not selected yet when its menu opens.
  const contextMenu = (id: string | null) =>
    findRow(id) === undefined ? clusterContextMenu : menuForHost(id);
  return (
    <ConsoleFrame
      menuBar={
        <ActionMenuBar
          id="cluster"
          label={t('menu.cluster')}
          exitLabel={t('menu.exit')}
          entries={cluster}
          others={[{ id: 'host', label: t('menu.host'), entries: menuForHost(selected) }]}
        />
      }
      statusBar={<StatusBar parts={[describePhase(world, t)]} />}
    >
      <SplitPane
        direction="column"
        initialShare={0.68}
        firstLabel={t('title')}
        secondLabel={t('log.title')}
        second={<NlbLogPane world={world} answers={answers} />}
        first={
          <SplitPane
            firstLabel={t('tree')}
            secondLabel={t('hosts')}
            initialShare={0.36}
            first={
              <TreeView
                label={t('tree')}
                nodes={treeOf(nlb, hosts, t)}
                expandedIds={expanded}
                onExpandedChange={setExpanded}
                selectedId={selectedHost ?? (nlb === undefined ? 'root' : 'cluster')}
                onSelect={setSelected}
                contextMenu={contextMenu}
              />
            }
            second={
              <ListView
                label={t('hosts')}
                rows={hosts}
                columns={columnsOf(t, nlb?.isSplit === true)}
                fitsColumns
                icon={() => ({ name: 'computer' })}
                selectedId={selectedHost}
                onSelect={setSelected}
                contextMenu={contextMenu}
                emptyText={t(
                  world.nlb === undefined ? 'empty' : nlb === undefined ? 'reason.notInView' : 'noHosts',
                )}
              />
            }
          />
        }
      />
      <NlbDialogs
        dialog={dialog}
        world={world}
        commands={commands}
        onShow={() => setRemoved(false)}
        onClose={() => setDialog(null)}
      />
    </ConsoleFrame>
  );
}

interface HostRow extends HostStatusReport {
  readonly id: string;
  readonly name: string;
  readonly host: NlbHost;
  readonly address: string;
}

function describePhase(world: World, t: Translate): string {
  const phase = getNlbPhase(world);
  if (phase === null) return t('status.none');
  return t(phase === 'converged' && world.nlb?.isSplit === true ? 'status.partitioned' : `phase.${phase}`);
}

function hostRow(world: World, nlb: NlbCluster, host: NlbHost, from: string): HostRow {
  const name = world.entities.node[host.node]?.name ?? '';
  const address = world.entities.nic[host.nic]?.address ?? '';
  return { id: host.node, name, host, address, ...getHostStatusReport(world, nlb, host, from) };
}

/** Returns a host's current status, or an empty list if the computer is no longer a host. */
function queryHost(world: World, node: string, from: string): readonly NlbQueryResult[] {
  const host = findNlbHostByName(world, node);
  if (world.nlb === undefined || host === undefined) return [];
  return [{ at: world.now, node, ...getHostStatusReport(world, world.nlb, host, from) }];
}

function treeOf(nlb: NlbCluster | undefined, hosts: readonly HostRow[], t: Translate): readonly TreeNode[] {
  const children = hosts.map(({ id, name }): TreeNode => ({ id, label: name, icon: 'computer' }));
  const clusters: readonly TreeNode[] =
    nlb === undefined
      ? []
      : [{ id: 'cluster', label: `${nlb.name} (${nlb.address})`, icon: 'cluster', children }];
  return [{ id: 'root', label: t('root'), icon: 'network', children: clusters }];
}

/** While the hosts are partitioned, an additional column shows which of them have converged together. */
function columnsOf(t: Translate, isPartitioned: boolean): readonly ListColumn<HostRow>[] {
  const members: ListColumn<HostRow> = {
    id: 'members',
    label: t('column.members'),
    text: (row) => row.members.join(', '),
    width: 130,
  };
  return [
    { id: 'name', label: t('column.host'), text: (row) => row.name, width: 110 },
    { id: 'status', label: t('column.status'), text: (row) => t(`state.${row.status}`), width: 130 },
    ...(isPartitioned ? [members] : []),
    { id: 'address', label: t('column.dedicated'), text: (row) => row.address, width: 120 },
    { id: 'priority', label: t('column.priority'), text: (row) => String(row.host.priority), width: 80 },
    { id: 'initial', label: t('column.initial'), text: (row) => t(`state.${row.host.initialState}`) },
  ];
}

function NlbDialogs(props: {
  readonly dialog: NlbDialogRequest | null;
  readonly world: World;
  readonly commands: CommandRunner;
  /** Restores the cluster to the tree after Remove From View. */
  readonly onShow: () => void;
  readonly onClose: () => void;
}): ReactNode {
  const { t } = useTranslation('consoles-nlb');
  const { dialog, world, commands, onShow, onClose } = props;
  if (dialog === null) return null;
  if (dialog.kind === 'connect')
    return (
      <NlbConnectDialog
        world={world}
        onConnected={() => {
          onShow();
          onClose();
        }}
        onClose={onClose}
      />
    );
  if (dialog.kind === 'deleteCluster' || dialog.kind === 'deleteHost') {
    const promptKey = world.nlb?.hosts.length === 1 ? 'question.deleteLast' : 'question.delete';
    const [text, command]: readonly [string, Command] =
      dialog.kind === 'deleteHost'
        ? [t(promptKey, { node: dialog.node }), { type: 'deleteNlbHost', node: dialog.node }]
        : [t('question.deleteCluster', { nlb: world.nlb?.name ?? '' }), { type: 'deleteNlbCluster' }];
    return (
      <ConfirmationBox title={t('title')} onClose={onClose} onConfirm={() => commands.submit(command)}>
        {text}
      </ConfirmationBox>
    );
  }
  if (dialog.kind === 'hostProperties' || dialog.kind === 'controlPorts') {
    const host = findNlbHostByName(world, dialog.node);
    if (world.nlb === undefined || host === undefined) return null;
    const { node } = dialog;
    const props = { nlb: world.nlb, commands, onClose };
    return dialog.kind === 'controlPorts' ? (
      <ControlPortsDialog {...props} hosts={[host]} nodes={[node]} name={node} />
    ) : (
      <HostSheet {...props} world={world} host={host} node={node} />
    );
  }
  if (dialog.kind === 'clusterPorts') {
    const { nlb } = world;
    if (nlb === undefined) return null;
    return (
      <ControlPortsDialog
        nlb={nlb}
        hosts={nlb.hosts}
        nodes={hostNames(world)}
        name={nlb.name}
        commands={commands}
        onClose={onClose}
      />
    );
  }
  if (dialog.kind !== 'properties')
    return (
      <NlbWizard
        kind={dialog.kind === 'newCluster' ? 'cluster' : 'host'}
        world={world}
        commands={commands}
        onClose={onClose}
      />
    );
  return world.nlb === undefined ? null : (
    <NlbClusterSheet nlb={world.nlb} commands={commands} onClose={onClose} />
  );
}
