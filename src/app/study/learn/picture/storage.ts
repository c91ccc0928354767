import type { NodeView, SharedDiskView, VotingSide } from '#cluster-view';
import { getMailCompleteness, getStoreState, listAllStores, rows, storagePathCount } from '#domain/selectors';
import { formatNumber } from '#i18n';
import { type Attachment, type Box, type Line, label, lineFor, type Scene, status } from './picture-model.ts';
import { describeClusterState, nameNode } from './states.ts';

/** A scenario connects each node to both controllers of the array. */
export const PATHS_PER_NODE = 2;

export const countPaths = ({ world }: Scene, node: NodeView): number =>
  Math.max(0, ...rows(world, 'disk').map(({ id }) => storagePathCount(world, node.id, id)));

/** Lists the storage that is drawn below the nodes. */
export function listStorage(scene: Scene): readonly Attachment[] {
  const { shows, model } = scene;
  const dataDisks = model.disks.filter(({ state }) => state !== null);
  return [
    ...(shows('paths', 'singlePoints') ? [attachArray(scene)] : []),
    ...(shows('quorum') ? attachQuorum(scene) : []),
    ...(shows('disks', 'diskOwners', 'diskChecks') ? dataDisks.map((disk) => attachDisk(scene, disk)) : []),
    ...(shows('stores', 'outageScope') ? attachStores(scene) : []),
  ];
}

export const describeSinglePoint = (scene: Scene): readonly Line[] => [
  ...lineFor(scene, 'singlePoints', label('sharedComponent')),
  ...lineFor(scene, 'singlePoints', label('singlePoint')),
];

function attachArray(scene: Scene): Attachment {
  const isBroken = scene.model.arrays.some(({ id }) => scene.world.entities.device[id]?.broken);
  const controllers = ['A', 'B'].map((name) => ({ title: label('controller', { name }) }));
  const hasPaths = scene.shows('paths');
  return {
    box: {
      title: label('array'),
      tone: isBroken ? 'alarm' : undefined,
      lines: [...(isBroken ? [status('state.broken', 'alarm')] : []), ...describeSinglePoint(scene)],
      rows: hasPaths ? [{ boxes: controllers }, { boxes: [{ title: label('luns'), shape: 'disk' }] }] : [],
    },
    linksTo(node) {
      const paths = countPaths(scene, node);
      if (!hasPaths) return [{ cable: 'storage', state: paths === 0 ? 'broken' : undefined }];
      return [-1, 1].map((side, index) => ({
        cable: 'storage',
        state: PATHS_PER_NODE - index > paths ? 'broken' : undefined,
        nodeOffset: side / (4 * scene.model.nodes.length),
        boxOffset: side * 0.25,
      }));
    },
  };
}

/** Every node is connected to a shared disk, but only its owner uses it. */
const linkOwner =
  (owner: string | null): Attachment['linksTo'] =>
  ({ id }) => [{ cable: 'storage', state: id === owner ? undefined : 'idle' }];

const describeOwner = (scene: Scene, owner: string | null): Line => ({
  text: label('owner', { node: nameNode(scene, owner) }),
  subject: scene.asSubject('diskOwners'),
});

function attachDisk(scene: Scene, disk: SharedDiskView): Attachment {
  const { shows, model, asSubject } = scene;
  const owner = disk.reservedBy;
  const usage = owner === null ? label('unused') : label('usedBy', { node: nameNode(scene, owner) });
  const lines = [
    ...(model.groups.some(({ isExchange }) => isExchange) ? [{ text: label('mailboxes') }] : []),
    shows('diskOwners', 'quorum') ? describeOwner(scene, owner) : { text: usage },
    ...(shows('diskChecks') ? [describeClusterState(disk.state ?? 'Offline')] : []),
  ];
  const content = shows('diskChecks') ? [{ boxes: [drawDiskCheck(scene, disk)] }] : [];
  return {
    box: { title: label('sharedDisk'), shape: 'disk', lines, rows: content, subject: asSubject('disks') },
    linksTo: linkOwner(owner),
  };
}

function drawDiskCheck(scene: Scene, { id, check }: SharedDiskView): Box {
  const isDirty = scene.world.entities.disk[id]?.volume?.dirtyCheckMs !== undefined;
  const stage = check !== null ? 'running' : isDirty ? 'required' : 'clean';
  return {
    title: label('diskCheck.title'),
    lines: [
      { text: label('diskCheck.purpose') },
      status(`diskCheck.${stage}`, stage === 'clean' ? 'good' : 'warning'),
    ],
    subject: scene.asSubject('diskChecks'),
  };
}

function attachQuorum(scene: Scene): readonly Attachment[] {
  const { quorum } = scene.model;
  if (quorum?.kind !== 'disk') return quorum?.sides.map((side) => attachVotes(scene, side)) ?? [];
  const isBroken = rows(scene.world, 'disk').some(({ id, broken }) => id === quorum.disk && broken);
  const challenger = quorum.challenge?.challenger;
  const lines: readonly Line[] = [
    { text: label('quorum.content') },
    isBroken ? status('state.broken', 'alarm') : describeOwner(scene, quorum.owner),
    ...(challenger === undefined || isBroken
      ? []
      : [
          {
            text: label('quorum.challenge', { node: nameNode(scene, challenger) }),
            tone: 'warning',
          } as const,
        ]),
  ];
  const [tone, subject] = [isBroken ? 'alarm' : undefined, scene.asSubject('quorum')] as const;
  return [
    {
      box: { title: label('quorum.disk'), shape: 'disk', tone, lines, subject },
      linksTo: linkOwner(isBroken ? null : quorum.owner),
    },
  ];
}

function attachVotes(scene: Scene, { nodes, votes, needed, total }: VotingSide): Attachment {
  const hasMajority = votes >= needed;
  const tone = hasMajority ? 'good' : 'alarm';
  return {
    box: {
      title: label(hasMajority ? 'quorum.majority' : 'quorum.minority'),
      tone,
      lines: [{ text: label('quorum.votes', { votes, total, needed }), tone }],
      subject: scene.asSubject('quorum'),
    },
    linksTo: ({ id }) => (nodes.includes(id) ? [{}] : []),
  };
}

function attachStores(scene: Scene): readonly Attachment[] {
  const { world, model } = scene;
  return rows(world, 'evs').flatMap((evs) => {
    const stores = listAllStores(evs).filter(({ store }) => store.storeKind === 'mailbox');
    const isRestoring = model.databases.some(({ jobs }) => jobs.some(({ kind }) => kind === 'restore'));
    return stores.map(({ store }, index) => {
      const state = getStoreState(world, store);
      const isMounted = state.startsWith('mounted');
      const tone = isMounted ? 'good' : 'alarm';
      const users = formatNumber(store.mailboxes);
      const lines = [
        status(isMounted ? 'store.mounted' : 'store.dismounted', tone),
        ...(state.endsWith('damaged') ? [status('store.damaged', 'alarm')] : []),
        ...(isRestoring && !isMounted ? [status('store.restoring', 'warning')] : []),
        ...(isMounted && getMailCompleteness(store, world.now) === 'all'
          ? [{ text: label('store.allMail') }]
          : []),
        ...lineFor(scene, 'outageScope', label(isMounted ? 'store.scope' : 'store.outage', { users })),
      ];
      const title =
        stores.length === 1 ? label('store.title') : label('store.numbered', { number: index + 1 });
      return {
        box: { title, shape: 'disk', tone, lines, subject: scene.asSubject('stores') },
        linksTo: linkOwner(world.entities.group[evs.group]?.owner ?? null),
      };
    });
  });
}
