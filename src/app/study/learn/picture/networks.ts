import type { NetworkView, NlbHostView, NodeView } from '#cluster-view';
import {
  findNicOnNetwork,
  isSplitByInjectedPartition,
  isWindowsRunning,
  nicHasLink,
  rows,
} from '#domain/selectors';
import { formatNumber, formatPercent } from '#i18n';
import { minutes, seconds } from '#kernel';
import { type Attachment, type Box, type Line, label, lineFor, type Scene, status } from './picture-model.ts';
import { listApplicationGroups } from './states.ts';
import { describeSinglePoint } from './storage.ts';

const isActive = (scene: Scene, node: NodeView): boolean =>
  listApplicationGroups(scene).some(({ owner }) => owner === node.id);

/** Draws the users, with a link to each node that hosts their server. */
export function attachUsers(scene: Scene): Attachment {
  const { total, affected } = scene.model.users;
  const lines: readonly Line[] =
    affected > 0
      ? [
          {
            text: label('users.without', { users: formatNumber(affected), all: formatNumber(total) }),
            tone: 'alarm',
          },
        ]
      : [
          { text: label('users.with', { users: formatNumber(total) }), tone: 'good' },
          ...describeOutage(scene),
        ];
  return {
    box: { title: label('users.title'), tone: lines[0]?.tone, lines, subject: scene.asSubject('users') },
    linksTo: (node) =>
      isActive(scene, node)
        ? [{ cable: 'lan', arrow: 'down', state: affected === total ? 'broken' : undefined }]
        : [],
  };
}

/** States how long an outage lasted, because the final state alone would not show that there was one. */
function describeOutage({ world, start }: Scene): readonly Line[] {
  const losses = world.ledger.entries.filter(({ to }) => to > start.now);
  if (losses.length === 0) return [];
  const from = Math.max(start.now, Math.min(...losses.map((loss) => loss.from)));
  const duration = Math.max(...losses.map(({ to }) => to)) - from;
  const text =
    duration < minutes(1)
      ? label('users.shortOutage', { seconds: Math.ceil(duration / seconds(1)) })
      : label('users.outage', { minutes: Math.round(duration / minutes(1)) });
  return [{ text, tone: 'warning' }];
}

function hasLink({ world }: Scene, node: NodeView, { id }: NetworkView): boolean {
  const network = world.entities.network[id];
  const nic = network && findNicOnNetwork(world, node.id, network);
  return nic !== undefined && nicHasLink(world, nic);
}

/** Draws the public network, which is the first in the model, or the private network. */
export function attachNetwork(scene: Scene, kind: 'public' | 'private'): readonly Attachment[] {
  const { world, model } = scene;
  const view = model.networks[kind === 'public' ? 0 : 1];
  const network = view && world.entities.network[view.id];
  if (view === undefined || network === undefined) return [];
  const isCut = model.nodes.some((a) =>
    model.nodes.some((b) => isSplitByInjectedPartition(world, a.id, b.id, network)),
  );
  const hasHeartbeats = network.role === 'all' || network.role === 'internal';
  const hasUsers = network.role === 'all' || network.role === 'client';
  const lines = [
    ...lineFor(scene, 'networkRoles', label(`network.role.${network.role}`)),
    { text: label(`network.carries.${hasHeartbeats ? (hasUsers ? 'both' : 'heartbeats') : 'users'}`) },
    ...(isCut ? [status('state.broken', 'alarm')] : []),
  ];
  const [cable, port] = kind === 'public' ? (['lan', 'NIC1'] as const) : (['heartbeat', 'NIC2'] as const);
  return [
    {
      box: {
        title: label(`network.${kind}`),
        tone: isCut ? 'alarm' : undefined,
        lines,
        subject: scene.asSubject('networks'),
      },
      linksTo: (node) => [
        { cable, port, state: isCut || !hasLink(scene, node, view) ? 'broken' : undefined },
      ],
    },
  ];
}

export function attachSwitch(scene: Scene): Attachment {
  const isBroken = rows(scene.world, 'device').some(
    ({ deviceKind, uplink, broken }) => deviceKind === 'lanSwitch' && uplink && broken,
  );
  const lines = [...(isBroken ? [status('state.broken', 'alarm')] : []), ...describeSinglePoint(scene)];
  return {
    box: { title: label('switch'), tone: isBroken ? 'alarm' : undefined, lines },
    linksTo: () => [{ cable: 'lan', state: isBroken ? 'broken' : undefined }],
  };
}

export function attachHeartbeats({ model, asSubject }: Scene): Attachment {
  const senders = model.networks.flatMap(({ heartbeats }) => heartbeats.flat());
  const isAnyNodeSilent = model.nodes.some(({ condition }) => condition !== null);
  const state =
    senders.length > 0 ? status('heartbeats.arriving', 'good') : status('heartbeats.missing', 'alarm');
  return {
    box: {
      title: label('heartbeats.title'),
      tone: state.tone,
      lines: [{ text: label('heartbeats.purpose') }, state],
      subject: asSubject('heartbeats'),
    },
    linksTo({ id, condition }) {
      const isSending = isAnyNodeSilent ? condition === null : senders.includes(id);
      return [{ cable: 'heartbeat', state: isSending ? undefined : 'broken' }];
    },
  };
}

export function attachFrontEnds(scene: Scene): Attachment {
  const hosts = scene.model.nlb?.hosts ?? [];
  return {
    box: { title: label('nlb.title'), rows: [{ boxes: hosts.map((host) => drawFrontEnd(scene, host)) }] },
    linksTo: (node) => (isActive(scene, node) ? [{ cable: 'lan', arrow: 'down', boxOffset: 0 }] : []),
  };
}

function drawFrontEnd(scene: Scene, { id, name, share }: NlbHostView): Box {
  const isRunning = isWindowsRunning(scene.world, id);
  const isServing = isRunning && scene.world.entities.node[id]?.webHung !== true;
  const checks: readonly Box[] = [
    {
      title: label('heartbeats.title'),
      lines: [
        isRunning ? status('heartbeats.arriving', 'good') : status('heartbeats.missing', 'alarm'),
        { text: label('nlb.checked') },
      ],
    },
    {
      title: label('nlb.webService'),
      lines: [
        isServing ? status('state.running', 'good') : status('state.notResponding', 'alarm'),
        ...lineFor(scene, 'nlbChecks', label('nlb.unchecked')),
      ],
    },
  ];
  return {
    title: name,
    tone: isServing ? undefined : 'alarm',
    lines: [
      { text: label('nlb.frontEnd'), subject: scene.asSubject('frontEnds') },
      ...(isRunning ? [] : [status('state.stopped', 'alarm')]),
      { text: label('nlb.share', { share: formatPercent(share ?? 0, 0) }) },
    ],
    rows: scene.shows('nlbChecks') ? checks.map((box) => ({ boxes: [box] })) : [],
  };
}

export function attachDirectory(scene: Scene): Attachment {
  const { world, model } = scene;
  const problems = model.controllers.map(({ problem }) => problem);
  const isDown =
    problems.length > 0 && problems.every((problem) => problem !== null && problem !== 'unreachable');
  const hasNewPassword =
    scene.shows('passwords') && rows(world, 'node').some((node) => node.servicePasswordStale);
  const subject = scene.asSubject('directory');
  const lines = [
    { text: label('domainController') },
    ...(subject === undefined ? [] : [{ text: label('directoryDependence'), subject }]),
    ...(isDown ? [status('state.broken', 'alarm')] : []),
    ...(hasNewPassword ? [{ text: label('newPassword') }] : []),
    ...(model.controllers.length < 2 ? describeSinglePoint(scene) : []),
  ];
  return {
    box: {
      title: label('directory'),
      tone: isDown ? 'alarm' : undefined,
      lines,
      subject,
    },
    linksTo: () => [
      { arrow: 'down', state: isDown || problems.includes('unreachable') ? 'broken' : undefined },
    ],
  };
}
