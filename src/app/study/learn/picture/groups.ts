import type { GroupView, ResourceView } from '#cluster-view';
import { getClientUserCounts, rows } from '#domain/selectors';
import {
  type Attachment,
  type Box,
  label,
  lineFor,
  linkRows,
  type Row,
  type Scene,
  status,
} from './picture-model.ts';
import {
  drawResource,
  HTTP,
  INFORMATION_STORE,
  listResources,
  nameNode,
  nameResource,
  SMTP,
} from './states.ts';

/** Draws the details of a group that need the picture's full width. */
export function drawGroupDetails(scene: Scene, group: GroupView): readonly Box[] {
  const { shows } = scene;
  return [
    ...(shows('dependencies', 'components', 'lowestFailure') ? [drawTree(scene, group)] : []),
    ...(shows('protocols') ? [drawProtocols(scene, group)] : []),
    ...(shows('preferredOwners') ? [drawPreferredOwners(scene, group)] : []),
    ...(shows('possibleOwners') ? drawPossibleOwners(scene, group) : []),
  ];
}

type Layer = readonly (ResourceView | null)[];

/** Arranges resources so that each is below everything that depends on it. */
function arrangeInLayers(resources: readonly ResourceView[], above: Layer = []): readonly Layer[] {
  if (resources.length === 0) return [];
  const next = resources.filter(({ id }) => !resources.some(({ dependsOn }) => dependsOn.includes(id)));
  const aligned = above.map((parent) => next.find(({ id }) => parent?.dependsOn.includes(id)) ?? null);
  const isAligned = next.every((one) => aligned.filter((other) => other === one).length === 1);
  const layer = isAligned ? aligned : next;
  const rest = resources.filter((one) => !next.includes(one));
  return [layer, ...arrangeInLayers(rest, layer)];
}

function drawTree(scene: Scene, group: GroupView): Box {
  const resources = listResources(group);
  const layers = arrangeInLayers(resources);
  const lowest = layers.flat().findLast((resource) => resource?.state === 'Failed');
  const boxes = layers.map((layer, depth) =>
    layer.map((resource) => {
      if (resource === null) return null;
      // An arrow can reach only the next layer.
      const distant = resources.filter(
        (one) => resource.dependsOn.includes(one.id) && !layers[depth + 1]?.includes(one),
      );
      return drawResource(resource, [
        ...distant.map((one) => ({ text: label('tree.alsoNeeds', { name: nameResource(one) }) })),
        ...(resource === lowest ? lineFor(scene, 'lowestFailure', label('tree.lowest')) : []),
      ]);
    }),
  );
  const tree = boxes.flatMap((row, depth): readonly Row[] => {
    const below = boxes[depth + 1];
    if (below === undefined) return [{ boxes: row }];
    const needs = (upper: number, lower: number) =>
      layers[depth]?.[upper]?.dependsOn.some((id) => id === layers[depth + 1]?.[lower]?.id);
    return [
      { boxes: row },
      linkRows(row, below, (upper, lower) => (needs(upper, lower) ? { arrow: 'down' } : null)),
    ];
  });
  const part = scene.shows('components') ? 'components' : 'dependencies';
  return {
    title: label(`tree.${part}`, { group: group.name, node: nameNode(scene, group.owner) }),
    lines: [{ text: label('tree.legend') }],
    subject: scene.asSubject(part),
    rows: tree,
  };
}

const protocols = [
  ['outlook', INFORMATION_STORE, 'MAPI'],
  ['owa', HTTP, 'HTTP'],
  ['internet', SMTP, 'SMTP'],
] as const;

function drawProtocols({ world, asSubject }: Scene, group: GroupView): Box {
  const evs = rows(world, 'evs').find((one) => one.group === group.id);
  const counts = evs === undefined ? [] : getClientUserCounts(world, evs.id);
  const columns = protocols.flatMap(([client, type, protocol]) => {
    const resource = group.resources.find(({ resourceType }) => resourceType === type);
    if (resource === undefined) return [];
    const isWorking =
      resource.state === 'Online' && !counts.some((one) => one.client === client && one.without > 0);
    const state = isWorking ? status('client.working', 'good') : status('client.failing', 'alarm');
    const lines = [{ text: label('client.protocol', { protocol }) }, state];
    const box: Box = { title: label(`client.${client}`), tone: state.tone, lines };
    return { isWorking, client: box, server: drawResource(resource) };
  });
  const [clients, servers] = [columns.map(({ client }) => client), columns.map(({ server }) => server)];
  const links = linkRows(clients, servers, (upper, lower) =>
    upper === lower
      ? { cable: 'lan', arrow: 'down', state: columns[upper]?.isWorking ? undefined : 'broken' }
      : null,
  );
  return {
    title: label('client.title', { group: group.name }),
    subject: asSubject('protocols'),
    rows: [{ boxes: clients }, links, { boxes: servers }],
  };
}

function drawPreferredOwners(scene: Scene, group: GroupView): Box {
  const owners = scene.world.entities.group[group.id]?.preferredOwners ?? [];
  const boxes = owners.map(
    (id, index): Box => ({
      title: `${index + 1}. ${nameNode(scene, id)}`,
      ...(id === group.owner && { tone: 'good', lines: [{ text: label('owners.current') }] }),
    }),
  );
  return {
    title: label('owners.preferred', { group: group.name }),
    subject: scene.asSubject('preferredOwners'),
    rows: [{ boxes }],
  };
}

function drawPossibleOwners({ world, model, asSubject }: Scene, group: GroupView): readonly Box[] {
  return listResources(group).map((resource) => {
    const boxes = model.nodes.map(({ id, name }): Box => {
      const isPossible = world.entities.resource[resource.id]?.possibleOwners.includes(id);
      const state = isPossible ? status('owners.yes', 'good') : status('owners.no', 'idle');
      return { title: name, tone: state.tone, lines: [state] };
    });
    return {
      title: label('owners.possible', { resource: resource.name }),
      subject: asSubject('possibleOwners'),
      rows: [{ boxes }],
    };
  });
}

/** Draws the route from a group's current owner back to its preferred owner. */
export function attachFailback(scene: Scene, group: GroupView): Attachment {
  const row = scene.world.entities.group[group.id];
  const preferred = row?.preferredOwners[0];
  const lines = [
    { text: label(`failback.${row?.failback.kind ?? 'prevent'}`, { group: group.name }) },
    { text: label('failback.preferred', { node: nameNode(scene, preferred) }) },
  ];
  return {
    box: { title: label('failback.title'), lines, subject: scene.asSubject('failback') },
    linksTo: ({ id }) =>
      id === preferred ? [{ arrow: 'up' }] : id === group.owner ? [{ arrow: 'down' }] : [],
  };
}
