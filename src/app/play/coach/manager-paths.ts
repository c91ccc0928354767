// The paths through Failover Cluster Manager.
import type { Command, CommandOf, CommandType, World } from '#domain';
import {
  findGroupByName,
  findNodeByName,
  findResourceByName,
  getDynamicQuorum,
  isBuiltInGroup,
  isQuarantined,
  listClusterNodes,
} from '#domain/selectors';
import type { Resources } from '#i18n';
import { t } from '#i18n';
import { canManageNode, findManagedNode, getResourceLabel, MANAGEMENT_WORKSTATION } from '#session';
import { buildOwnerFields, listRestartFields } from './cluster-paths.ts';
import type { ConsolePath, GuidedField } from './console-path-model.ts';

type Texts = Resources['consoles-failover'];
type Action = keyof Texts['action'];
type Details = Pick<ConsolePath, 'fields' | 'question'> & { readonly dialogs?: readonly string[] };

const page = (id: keyof Texts['page']): string => t(`consoles-failover:page.${id}`);
const cluster = ({ cluster, directory }: World) => [`${cluster?.name}.${directory.domain}`];
const radio = (label: string): GuidedField => ({ kind: 'radio', label });
const text = (label: string, value: string): GuidedField => ({ kind: 'text', label, value });
const tab = (label: string): GuidedField => ({ kind: 'tab', label });
const wizard = (id: keyof Texts['wizard'], ...fields: readonly GuidedField[]): Details => ({
  dialogs: [t(`consoles-failover:wizard.${id}.title`)],
  fields,
});
const sheet = (name: string, ...fields: readonly GuidedField[]): Details => ({
  dialogs: [
    t('consoles-cluadmin:properties.title', { name }),
    t('consoles-cluadmin:properties.modifyPossible'),
  ],
  fields,
});

const path = (select: readonly string[], actions: readonly Action[], details?: Details): ConsolePath => ({
  node: MANAGEMENT_WORKSTATION,
  console: 'failover-cluster-manager',
  select,
  // The Action menu belongs to the selected row, if there is one.
  ...(select.length === 1 && { parentFolder: page('overview') }),
  menu: [t('consoles-windows:common.action'), ...actions.map((id) => t(`consoles-failover:action.${id}`))],
  dialogs: [],
  ...details,
});

const onNode = (node: string, actions: readonly Action[], details?: Details) =>
  path([page('nodes'), node], actions, details);

const inSConfig = ({ type, node }: CommandOf<'installUpdate' | 'restartComputer' | 'shutDownComputer'>) =>
  onNode(node, ['remoteDesktop'], {
    dialogs: [t('consoles-failover:sconfig.title', { node })],
    fields: [radio(t(`consoles-failover:sconfig.option.${type}`))],
  });

const choose = (kind: keyof Texts['choice'], name: string): Details => ({
  dialogs: [t(`consoles-failover:choice.${kind}.title`)],
  fields: [radio(name)],
});

const addServers = (nodes: readonly string[]) =>
  nodes.map(
    (value): GuidedField => ({
      kind: 'add',
      label: t('consoles-failover:servers.enter'),
      value,
      button: t('consoles-cluadmin:button.add'),
    }),
  );

const address = (value: string): GuidedField => ({
  kind: 'address',
  label: t('consoles-failover:column.address'),
  value,
});

/** The console lists only roles, and not the two groups that the cluster creates for itself. */
function onRole(world: World, name: string, actions: readonly Action[], details?: Details) {
  const group = findGroupByName(world, name);
  return group && !isBuiltInGroup(world, group) ? path([page('roles'), group.name], actions, details) : null;
}

function onResource(world: World, name: string, actions: readonly Action[], details?: Details) {
  const resource = findResourceByName(world, name);
  if (resource === undefined) return null;
  const label = getResourceLabel(resource, (key, params) => t(`consoles-failover:resource.${key}`, params));
  if (resource.resourceType === 'Physical Disk') return path([page('disks'), label], actions, details);
  const isCore = resource.group === getDynamicQuorum(world).coreGroup;
  const parent = isCore ? cluster(world) : [page('roles'), world.entities.group[resource.group]?.name ?? ''];
  return path([...parent, label], actions, details);
}

const inQuorumWizard = (world: World, option: 'witness' | 'advanced', ...fields: readonly GuidedField[]) =>
  path(
    cluster(world),
    ['more', 'configureQuorum'],
    wizard('quorum', radio(t(`consoles-failover:quorum.option.${option}`)), ...fields),
  );

function listWitnessFields({ witness }: CommandOf<'setWitness'>): readonly GuidedField[] {
  if (witness.kind === 'disk') return [radio(witness.resource)];
  if (witness.kind === 'share') return [text(t('consoles-failover:quorum.path'), witness.path)];
  if (witness.kind === 'none') return [];
  return [
    text(t('consoles-failover:quorum.account'), witness.account),
    text(t('consoles-failover:quorum.key'), witness.accessKey),
  ];
}

function buildResourcePath(command: CommandOf<'setResourceProperties'>, world: World) {
  const { type: _type, resource, possibleOwners, restartAction, maintenance, ...others } = command;
  if (Object.keys(others).length > 0) return null;
  if (maintenance !== undefined)
    return onResource(world, resource, ['more', maintenance ? 'maintenanceOn' : 'maintenanceOff']);
  const fields =
    restartAction === 'restartAffectGroup' && possibleOwners === undefined
      ? [tab(t('consoles-failover:tab.policies')), ...listRestartFields()]
      : restartAction === undefined && buildOwnerFields(world, resource, possibleOwners);
  return fields ? onResource(world, resource, ['properties'], sheet(resource, ...fields)) : null;
}

type Builders = { readonly [T in CommandType]?: (command: CommandOf<T>, world: World) => ConsolePath | null };

/** The commands that go to one server, so that they need no running cluster. */
const serverPaths: Builders = {
  validateCluster: ({ nodes }, world) =>
    world.cluster === null
      ? path([page('overview')], ['validateConfiguration'], wizard('validate', ...addServers(nodes)))
      : path(cluster(world), ['validateCluster'], wizard('validate')),
  createFailoverCluster: ({ cluster: name, nodes, address: value }) =>
    path(
      [page('overview')],
      ['createCluster'],
      wizard(
        'create',
        ...addServers(nodes),
        text(t('consoles-failover:field.clusterName'), name),
        address(value),
      ),
    ),
  startClusterNode({ node, mode }, world) {
    if (mode !== undefined)
      return mode === 'forceQuorum' ? path(cluster(world), ['forceStart'], choose('forceStart', node)) : null;
    const isAsked = isQuarantined(world, findNodeByName(world, node)?.id ?? 'node:');
    const question = t('consoles-failover:question.clearQuarantine', { name: node });
    return onNode(node, ['more', 'startService'], isAsked ? { question } : {});
  },
  stopClusterNode: ({ node }) => onNode(node, ['more', 'stopService']),
  installUpdate: inSConfig,
  restartComputer: inSConfig,
  shutDownComputer: inSConfig,
};

const clusterPaths: Builders = {
  addFileServerRole: ({ group, address: value, disks }) =>
    path(
      [page('roles')],
      ['configureRole'],
      wizard(
        'role',
        text(t('consoles-failover:column.name'), group),
        address(value),
        ...disks.map((label): GuidedField => ({ kind: 'box', label, isOn: true })),
      ),
    ),
  moveGroup: ({ group, to }, world) =>
    to === ''
      ? onRole(world, group, ['move', 'bestNode'])
      : onRole(world, group, ['move', 'selectNode'], choose('move', to)),
  onlineGroup: ({ group }, world) => onRole(world, group, ['startRole']),
  offlineGroup: ({ group }, world) => onRole(world, group, ['stopRole']),
  setGroupProperties: ({ type: _type, group, failoverThreshold, ...others }, world) =>
    failoverThreshold === undefined || Object.keys(others).length > 0
      ? null
      : onRole(
          world,
          group,
          ['properties'],
          sheet(
            group,
            tab(t('consoles-cluadmin:tab.failover')),
            text(t('consoles-cluadmin:field.threshold'), String(failoverThreshold)),
          ),
        ),
  onlineResource: ({ resource }, world) => onResource(world, resource, ['bringOnline']),
  offlineResource: ({ resource }, world) => onResource(world, resource, ['takeOffline']),
  setResourceProperties: buildResourcePath,
  setNetworkProperties: ({ network, role }) =>
    role === undefined || role === 'client'
      ? null
      : path(
          [page('networks'), network],
          ['properties'],
          sheet(network, radio(t(`consoles-failover:networkRole.${role}`))),
        ),
  drainNode: ({ node, to, force }) => (to === undefined && !force ? onNode(node, ['pause', 'drain']) : null),
  pauseNode: ({ node }) => onNode(node, ['pause', 'noDrain']),
  resumeClusterNode: ({ node, failback }) => onNode(node, ['resume', failback ? 'failBack' : 'noFailBack']),
  setWitness: (command, world) =>
    inQuorumWizard(
      world,
      'witness',
      radio(t(`consoles-failover:quorum.kind.${command.witness.kind}`)),
      ...listWitnessFields(command),
    ),
  setNodeWeight: ({ node, weight }, world) =>
    inQuorumWizard(world, 'advanced', { kind: 'box', label: node, isOn: weight === 1 }),
  setMembershipSettings: ({ type: _type, ...settings }, world) =>
    path(
      cluster(world),
      ['properties'],
      sheet(
        world.cluster?.name ?? '',
        tab(t('consoles-failover:tab.membership')),
        ...(Object.keys(settings) as (keyof typeof settings)[]).map((key) =>
          text(t(`consoles-failover:field.${key}`), String(settings[key])),
        ),
      ),
    ),
};

/** Returns null if the console has no control for a command, or cannot reach the servers that it needs. */
export function findManagerPath(world: World, command: Command): ConsolePath | null {
  const named = 'node' in command ? [command.node] : 'nodes' in command ? command.nodes : [];
  const canReach = (name?: string) => {
    const node = findNodeByName(world, name ?? '');
    // The console lists only the servers that are nodes.
    const isListed = world.cluster === null || (node !== undefined && listClusterNodes(world).includes(node));
    return node !== undefined && isListed && canManageNode(world, node);
  };
  const build =
    (named?.every(canReach) && serverPaths[command.type]) ||
    (findManagedNode(world) && clusterPaths[command.type]);
  return build ? build(command as never, world) : null;
}
