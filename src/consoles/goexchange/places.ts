import type { World } from '#domain';
import type { TreeNode } from '#ui';
import { answers, type Server, signs } from './servers.ts';
import { stateText, type Words } from './words.ts';

const views = ['jobs', 'plan', 'history'] as const;
const icons = { jobs: 'settings', plan: 'clock', history: 'document' } as const;

/** The IDs of the fixed branches. The slash prevents collisions with computer names. */
export const branches = { root: '/', maintenance: '/maintenance', recovery: '/recovery' } as const;

/** The selected server and view. Both are undefined for the fixed branches. */
export interface Place {
  readonly server: Server | undefined;
  readonly view: (typeof views)[number] | undefined;
}

/** Resolves a tree node ID. A server whose agent is unavailable has no views. */
export function placeOf(servers: readonly Server[], id: string): Place {
  const [node, view] = id.split('/');
  const server = servers.find((one) => one.id === node);
  return {
    server,
    view: server !== undefined && answers(server) ? views.find((one) => one === view) : undefined,
  };
}

/** Builds the console tree, with jobs, schedule and history views under each server (GX-3, GX-4). */
export function consoleTree(world: World, servers: readonly Server[], t: Words): readonly TreeNode[] {
  const children = servers.map(
    (server): TreeNode => ({
      id: server.id,
      label: server.id,
      icon: 'server',
      state: signs[server.state],
      stateText: stateText(world, server, t),
      children: answers(server)
        ? views.map((view) => ({ id: `${server.id}/${view}`, label: t(`view.${view}`), icon: icons[view] }))
        : [],
    }),
  );
  return [
    {
      id: branches.root,
      label: t('title'),
      icon: 'maintenance',
      children: [
        { id: branches.maintenance, label: t('view.maintenance'), icon: 'folder', children },
        { id: branches.recovery, label: t('view.recovery'), icon: 'folder' },
      ],
    },
  ];
}
