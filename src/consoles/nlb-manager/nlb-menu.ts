import type { Command, NlbAction, World } from '#domain';
import { nlbActions } from '#domain/selectors';
import type { MenuEntry } from '#ui';
import { reasonText } from '../shared/reason-text.ts';
import type { Commands } from '../shared/use-commands.tsx';

/** Identifies the open dialog and, where relevant, its host. */
export type NlbDeed =
  | { readonly kind: 'newCluster' | 'connect' | 'addHost' | 'deleteCluster' | 'properties' | 'clusterPorts' }
  | { readonly kind: 'deleteHost' | 'hostProperties' | 'controlPorts'; readonly node: string };

/** The state and callbacks that the menus need. */
export interface NlbMenus {
  readonly world: World;
  readonly commands: Commands;
  readonly t: (key: MenuKey) => string;
  readonly begin: (deed: NlbDeed) => void;
  /** Whether this window's tree shows the cluster. */
  readonly isShown: boolean;
  readonly removeFromView: () => void;
  /** Queries the status of the given hosts. */
  readonly ask: (nodes: readonly string[]) => void;
}

type MenuKey =
  | `menu.${'new' | 'connect' | 'addHost' | 'deleteCluster' | 'removeFromView' | 'properties' | 'control' | 'controlHosts' | 'controlPorts' | 'deleteHost' | 'hostProperties'}`
  | `control.${NlbAction | 'query'}`
  | 'reason.noCluster'
  | 'reason.notInView'
  | 'reason.oneCluster'
  | 'reason.chooseHost';

export function clusterEntries(menus: NlbMenus): readonly MenuEntry[] {
  const { world, t, begin, isShown, removeFromView } = menus;
  const isThere = world.nlb !== undefined;
  const none = { isDisabled: !isShown, reason: t(isThere ? 'reason.notInView' : 'reason.noCluster') };
  const entry = (id: 'addHost' | 'deleteCluster' | 'properties'): MenuEntry => ({
    id,
    label: t(`menu.${id}`),
    ...none,
    onAction: () => begin({ kind: id }),
  });
  return [
    {
      id: 'new',
      label: t('menu.new'),
      isDisabled: isThere,
      reason: t('reason.oneCluster'),
      onAction: () => begin({ kind: 'newCluster' }),
    },
    { id: 'connect', label: t('menu.connect'), onAction: () => begin({ kind: 'connect' }) },
    entry('addHost'),
    { id: 'line', kind: 'separator' },
    entry('deleteCluster'),
    { id: 'removeFromView', label: t('menu.removeFromView'), ...none, onAction: removeFromView },
    { id: 'line2', kind: 'separator' },
    entry('properties'),
    { id: 'line3', kind: 'separator' },
    {
      id: 'controlHosts',
      label: t('menu.controlHosts'),
      ...none,
      children: controlEntries(menus, hostNames(world)),
    },
    {
      id: 'clusterPorts',
      label: t('menu.controlPorts'),
      ...none,
      onAction: () => begin({ kind: 'clusterPorts' }),
    },
  ];
}

/** Returns the computer names of all NLB hosts. */
export const hostNames = ({ nlb, entities }: World): readonly string[] =>
  (nlb?.hosts ?? []).map(({ node }) => entities.node[node]?.name ?? '');

/** Builds the Control Host submenu. Each command is sent only to the hosts that would accept it. */
function controlEntries({ commands, t, ask }: NlbMenus, nodes: readonly string[]): readonly MenuEntry[] {
  const query = { id: 'query', label: t('control.query'), onAction: () => ask(nodes) };
  const orders = nlbActions.map((action): MenuEntry => {
    const orders = nodes.map((node): Command => ({ type: 'controlNlbHost', node, action }));
    const verdicts = orders.map((order) => commands.query(order));
    return {
      id: action,
      label: t(`control.${action}`),
      isDisabled: !verdicts.some(({ ok }) => ok),
      reason: verdicts.map(reasonText).find((reason) => reason !== '') ?? '',
      onAction: () => {
        for (const order of orders) if (commands.query(order).ok) commands.submit(order);
      },
    };
  });
  return [query, ...orders];
}

/** Builds the Host menu. Its items are disabled if no host is selected. */
export function hostEntries(menus: NlbMenus, node: string | null): readonly MenuEntry[] {
  const { t, begin } = menus;
  const none = { isDisabled: node === null, reason: t('reason.chooseHost') };
  const entry = (kind: 'controlPorts' | 'deleteHost' | 'hostProperties'): MenuEntry => ({
    id: kind,
    label: t(`menu.${kind}`),
    ...none,
    onAction: () => node !== null && begin({ kind, node }),
  });
  return [
    { id: 'control', label: t('menu.control'), ...none, children: controlEntries(menus, [node ?? '']) },
    entry('controlPorts'),
    { id: 'line', kind: 'separator' },
    entry('deleteHost'),
    { id: 'line2', kind: 'separator' },
    entry('hostProperties'),
  ];
}
