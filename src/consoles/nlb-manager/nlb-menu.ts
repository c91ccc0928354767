import type { Command, NlbHostAction, World } from '#domain';
import { nlbHostActions } from '#domain/selectors';
import type { MenuEntry } from '#ui';
import { getRejectionMessage } from '../shared/reason-text.ts';
import type { CommandRunner } from '../shared/use-commands.tsx';
import { isHostSeparatedFrom } from './host-status.ts';

/** Identifies the open dialog and, where relevant, its host. */
export type NlbDialogRequest =
  | { readonly kind: 'newCluster' | 'connect' | 'addHost' | 'deleteCluster' | 'properties' | 'clusterPorts' }
  | { readonly kind: 'deleteHost' | 'hostProperties' | 'controlPorts'; readonly node: string };

/** The state and callbacks that the menus need. */
export interface NlbMenuContext {
  readonly world: World;
  /** The computer that runs NLB Manager. */
  readonly from: string;
  readonly commands: CommandRunner;
  readonly t: (key: MenuKey) => string;
  readonly openDialog: (dialog: NlbDialogRequest) => void;
  /** Whether this window's tree shows the cluster. */
  readonly isShown: boolean;
  readonly removeFromView: () => void;
  /** Queries the status of the given hosts. */
  readonly queryHosts: (nodes: readonly string[]) => void;
}

type MenuKey =
  | `menu.${'new' | 'connect' | 'addHost' | 'deleteCluster' | 'removeFromView' | 'properties' | 'control' | 'controlHosts' | 'controlPorts' | 'deleteHost' | 'hostProperties'}`
  | `control.${NlbHostAction | 'query'}`
  | 'reason.noCluster'
  | 'reason.notInView'
  | 'reason.oneCluster'
  | 'reason.separated'
  | 'reason.chooseHost';

export function buildClusterMenu(menus: NlbMenuContext): readonly MenuEntry[] {
  const { world, t, openDialog, isShown, removeFromView } = menus;
  const hasCluster = world.nlb !== undefined;
  const availability = {
    isDisabled: !isShown,
    reason: t(hasCluster ? 'reason.notInView' : 'reason.noCluster'),
  };
  const entry = (id: 'addHost' | 'deleteCluster' | 'properties'): MenuEntry => ({
    id,
    label: t(`menu.${id}`),
    ...availability,
    onAction: () => openDialog({ kind: id }),
  });
  return [
    {
      id: 'new',
      label: t('menu.new'),
      isDisabled: hasCluster,
      reason: t('reason.oneCluster'),
      onAction: () => openDialog({ kind: 'newCluster' }),
    },
    { id: 'connect', label: t('menu.connect'), onAction: () => openDialog({ kind: 'connect' }) },
    entry('addHost'),
    { id: 'line', kind: 'separator' },
    entry('deleteCluster'),
    { id: 'removeFromView', label: t('menu.removeFromView'), ...availability, onAction: removeFromView },
    { id: 'line2', kind: 'separator' },
    entry('properties'),
    { id: 'line3', kind: 'separator' },
    {
      id: 'controlHosts',
      label: t('menu.controlHosts'),
      ...availability,
      children: controlEntries(menus, hostNames(world)),
    },
    {
      id: 'clusterPorts',
      label: t('menu.controlPorts'),
      ...availability,
      onAction: () => openDialog({ kind: 'clusterPorts' }),
    },
  ];
}

/** Returns the computer names of all NLB hosts. */
export const hostNames = ({ nlb, entities }: World): readonly string[] =>
  (nlb?.hosts ?? []).map(({ node }) => entities.node[node]?.name ?? '');

/** Builds the Control Host submenu. Each command is sent only to the reachable hosts that accept it. */
function controlEntries(
  { world, from, commands, t, queryHosts }: NlbMenuContext,
  nodes: readonly string[],
): readonly MenuEntry[] {
  const query = { id: 'query', label: t('control.query'), onAction: () => queryHosts(nodes) };
  const reachable = nodes.filter((node) => !isHostSeparatedFrom(world, node, from));
  const orders = nlbHostActions.map((action): MenuEntry => {
    const orders = reachable.map((node): Command => ({ type: 'controlNlbHost', node, action }));
    const results = orders.map((command) => commands.query(command));
    return {
      id: action,
      label: t(`control.${action}`),
      isDisabled: !results.some(({ ok }) => ok),
      reason: results.map(getRejectionMessage).find((reason) => reason !== '') ?? t('reason.separated'),
      onAction: () => {
        for (const command of orders) if (commands.query(command).ok) commands.submit(command);
      },
    };
  });
  return [query, ...orders];
}

/** Builds the Host menu. Its items are disabled if no host is selected. */
export function buildHostMenu(menus: NlbMenuContext, node: string | null): readonly MenuEntry[] {
  const { world, from, t, openDialog } = menus;
  const isSeparated = node !== null && isHostSeparatedFrom(world, node, from);
  const availability = { isDisabled: node === null, reason: t('reason.chooseHost') };
  const entry = (kind: 'controlPorts' | 'deleteHost' | 'hostProperties'): MenuEntry => ({
    id: kind,
    label: t(`menu.${kind}`),
    ...(isSeparated ? { isDisabled: true, reason: t('reason.separated') } : availability),
    onAction: () => node !== null && openDialog({ kind, node }),
  });
  return [
    {
      id: 'control',
      label: t('menu.control'),
      ...availability,
      children: controlEntries(menus, [node ?? '']),
    },
    entry('controlPorts'),
    { id: 'line', kind: 'separator' },
    entry('deleteHost'),
    { id: 'line2', kind: 'separator' },
    entry('hostProperties'),
  ];
}
