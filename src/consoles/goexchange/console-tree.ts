import type { World } from '#domain';
import type { TreeNode } from '#ui';
import { formatServerState, type GoExchangeTranslator } from './formatters.ts';
import { isAgentAvailable, type ManagedServer, serverStateBadges } from './servers.ts';

const views = ['jobs', 'plan', 'history'] as const;
const icons = { jobs: 'settings', plan: 'clock', history: 'document' } as const;

/** The IDs of the tree branches that always exist. The slash prevents collisions with computer names. */
export const fixedBranchIds = { root: '/', maintenance: '/maintenance', recovery: '/recovery' } as const;

/** The selected server and view. Both are undefined for the fixed branches. */
export interface GoExchangeTreeLocation {
  readonly server: ManagedServer | undefined;
  readonly view: (typeof views)[number] | undefined;
}

/** Resolves a tree node ID. A server whose agent is unavailable has no views. */
export function resolveTreeLocation(servers: readonly ManagedServer[], id: string): GoExchangeTreeLocation {
  const [node, view] = id.split('/');
  const server = servers.find((one) => one.id === node);
  return {
    server,
    view: server !== undefined && isAgentAvailable(server) ? views.find((one) => one === view) : undefined,
  };
}

/** Builds the console tree, with jobs, schedule and history views under each server (GX-3, GX-4). */
export function buildGoExchangeTree(
  world: World,
  servers: readonly ManagedServer[],
  t: GoExchangeTranslator,
): readonly TreeNode[] {
  const children = servers.map(
    (server): TreeNode => ({
      id: server.id,
      label: server.id,
      icon: 'server',
      state: serverStateBadges[server.state],
      stateText: formatServerState(world, server, t),
      children: isAgentAvailable(server)
        ? views.map((view) => ({ id: `${server.id}/${view}`, label: t(`view.${view}`), icon: icons[view] }))
        : [],
    }),
  );
  return [
    {
      id: fixedBranchIds.root,
      label: t('title'),
      icon: 'maintenance',
      children: [
        { id: fixedBranchIds.maintenance, label: t('view.maintenance'), icon: 'folder', children },
        { id: fixedBranchIds.recovery, label: t('view.recovery'), icon: 'folder' },
      ],
    },
  ];
}
