import { resourceTypeTextKeys } from '#content';
import type { CommandOf, CommandType, ResourceTypeName, World } from '#domain';
import {
  findClusterServiceAccount,
  findDiskByLetterOrMountPath,
  getExchangeBuild,
  getGenerationRules,
  listDomainAccounts,
  listGroupResources,
  rows,
  volumeAccessPath,
} from '#domain/selectors';
import { t } from '#i18n';
import { findAdminNode, listActiveMembers } from '#session';
import {
  buildGroupPath,
  buildNetworkPath,
  buildPriorityPath,
  buildResourcePath,
  clusterPath,
  file,
} from './cluster-paths.ts';
import { buildAddressPath, buildEnablePath } from './connection-paths.ts';
import type { ConsolePath, GuidedField } from './console-path-model.ts';
import { findManagerPath } from './manager-paths.ts';

type PathBuilder<T extends CommandType> = (command: CommandOf<T>, world: World) => ConsolePath | null;

const groupPath = (world: World, group: string, ...menu: readonly string[]) => ({
  ...clusterPath(world, { title: '', select: [group], menu: file(...menu) }),
  parentFolder: t('consoles-cluadmin:folder.groups'),
});
const text = (label: string, value: string, why?: string) => ({ kind: 'text', label, value, why }) as const;
const name = (value: string, page: 'resource' | 'networkName') =>
  ({
    ...text(
      t('consoles-cluadmin:field.name'),
      value,
      page === 'resource' ? undefined : t('coach:field.networkName'),
    ),
    page: t(`consoles-cluadmin:newResource.page.${page}.title`),
  }) as const;
const address = (label: string, value: string, why?: string) =>
  ({ kind: 'address', label, value, why }) as const;
const choice = (label: string, value: string, why?: string) =>
  ({ kind: 'choice', label, value, why }) as const;

/** Looks up the account's actual password, which may differ from the solution's. */
const passwordOf = (world: World, account: string): string =>
  listDomainAccounts(world).find(({ name }) => name === account)?.password ?? '';

/** Builds a path to one of a disk's commands in Disk Management. */
const diskPath = (node: string, disk: number, command: string, dialog: string) =>
  ({
    node,
    console: 'disk-management',
    select: [t('consoles-windows:disk.number', { number: disk })],
    menu: [t('consoles-windows:common.action'), command],
    dialogs: [dialog],
  }) as const;

/** Returns the drive as the titles of Disk Management's dialog boxes name it, or null if it has no volume. */
function findDriveName(world: World, disk: number): string | null {
  const volume = rows(world, 'disk').find(({ number }) => number === disk)?.volume;
  return volume ? `${volume.letter}:` : null;
}

const explainLetter = (letter: string) =>
  t(letter === 'Q' ? 'coach:field.quorumLetter' : 'coach:field.letter');

const letterField = (letter: string) =>
  choice(t('consoles-windows:disk.place.letterLabel'), `${letter}:`, explainLetter(letter));

const resourceTypeField = (type: ResourceTypeName): GuidedField =>
  choice(
    t('consoles-cluadmin:field.resourceType'),
    t(`consoles-cluadmin:resourceType.${resourceTypeTextKeys[type]}`),
  );

/** Returns the entry to select on the wizard's Disk Parameters page. */
function diskField(world: World, { parameters }: CommandOf<'createResource'>): readonly GuidedField[] {
  if (parameters.disk === undefined) return [];
  const disk = findDiskByLetterOrMountPath(world, parameters.disk);
  const entry = disk?.volume
    ? t('consoles-cluadmin:disk.label', {
        volume: volumeAccessPath(world, disk),
        label: disk.volume.label,
        number: disk.number,
        size: disk.sizeMb,
      })
    : parameters.disk;
  return [choice(t('consoles-cluadmin:field.disk'), entry)];
}

const parameterFields = ({ parameters }: CommandOf<'createResource'>): readonly GuidedField[] => {
  const field = (key: 'address' | 'mask' | 'network' | 'dataDirectory') =>
    t(`consoles-cluadmin:field.${key}`);
  const values = parameters as Readonly<Record<string, unknown>>;
  const parameter = (key: string) => (typeof values[key] === 'string' ? String(values[key]) : null);
  const ip = parameter('address');
  return [
    ...(ip === null ? [] : [address(field('address'), ip, t('coach:field.virtualAddress'))]),
    ...(parameter('mask') === null
      ? []
      : [address(field('mask'), parameter('mask') ?? '', t('coach:field.mask'))]),
    ...(parameter('network') === null
      ? []
      : [choice(field('network'), parameter('network') ?? '', t('coach:field.network'))]),
    ...(parameter('networkName') === null ? [] : [name(parameter('networkName') ?? '', 'networkName')]),
    ...(parameter('dataDirectory') === null
      ? []
      : [text(field('dataDirectory'), parameter('dataDirectory') ?? '', t('coach:field.dataDirectory'))]),
  ];
};

/** Builds the console path for each command type. Other commands get a text-only instruction. */
const paths: { readonly [T in CommandType]?: PathBuilder<T> } = {
  configureConnection: buildAddressPath,
  setConnectionEnabled: buildEnablePath,
  initialiseDisk: ({ node, disk }) =>
    diskPath(
      node,
      disk,
      t('consoles-windows:disk.menu.initialise'),
      t('consoles-windows:disk.initialise.title'),
    ),
  formatVolume: ({ node, disk, letter, label, fileSystem }, world) => {
    const volume = findDriveName(world, disk);
    if (volume === null)
      return {
        ...diskPath(
          node,
          disk,
          t('consoles-windows:disk.menu.new.basic'),
          t('consoles-windows:disk.partitionWizard.title'),
        ),
        valuesReason: explainLetter(letter),
        fields: [
          letterField(letter),
          text(t('consoles-windows:disk.partitionWizard.label'), label, t('coach:field.volumeLabel')),
        ],
      };
    return {
      ...diskPath(
        node,
        disk,
        t('consoles-windows:disk.menu.format'),
        t('consoles-windows:disk.formatDialog.title', { volume }),
      ),
      valuesReason: t('coach:field.fileSystem'),
      question: t('consoles-windows:disk.formatDialog.question'),
      fields: [
        choice(
          t('consoles-windows:disk.partitionWizard.fileSystem'),
          fileSystem,
          t('coach:field.fileSystem'),
        ),
      ],
    };
  },
  changeDriveLetter: ({ node, disk, letter }, world) => ({
    ...diskPath(
      node,
      disk,
      t('consoles-windows:disk.menu.changeLetter'),
      t('consoles-windows:disk.letterDialog.title', { volume: findDriveName(world, disk) ?? '' }),
    ),
    fields: [letterField(letter)],
  }),
  createUser: ({ name, displayName, password }, world) => {
    const of = (key: 'fullName' | 'logonName' | 'password' | 'confirm' | 'mustChange' | 'neverExpires') =>
      t(`consoles-windows:users.wizard.${key}`);
    return {
      node: findAdminNode(world),
      console: 'users-and-computers',
      select: [t('consoles-windows:users.container.users')],
      menu: [
        t('consoles-windows:common.action'),
        t('consoles-windows:users.menu.new'),
        t('consoles-windows:users.menu.user'),
      ],
      dialogs: [t('consoles-windows:users.wizard.title')],
      valuesReason: t('coach:values.createUser'),
      fields: [
        text(of('fullName'), displayName),
        text(of('logonName'), name),
        text(of('password'), password, t('coach:field.password')),
        text(of('confirm'), password),
        { kind: 'box', label: of('mustChange'), isOn: false, why: t('coach:field.mustChange') },
        { kind: 'box', label: of('neverExpires'), isOn: true, why: t('coach:field.neverExpires') },
      ],
    };
  },
  createCluster: ({ node, cluster, address: ip, account }, world) => ({
    node,
    console: 'cluster-administrator',
    dialogs: [t('consoles-cluadmin:openConnection.title'), t('consoles-cluadmin:newCluster.title')],
    valuesReason: t('coach:values.createCluster'),
    fields: [
      choice(t('consoles-cluadmin:openConnection.action'), t('consoles-cluadmin:openConnection.create')),
      text(t('consoles-cluadmin:field.clusterName'), cluster, t('coach:field.clusterName')),
      address(t('consoles-cluadmin:field.ipAddress'), ip, t('coach:field.clusterAddress')),
      text(t('consoles-cluadmin:field.userName'), account, t('coach:field.serviceAccount')),
      text(
        t('consoles-cluadmin:field.password'),
        passwordOf(world, account),
        t('coach:field.servicePassword'),
      ),
    ],
  }),
  addNode: ({ node }, world) =>
    clusterPath(world, {
      title: t('consoles-cluadmin:addNodes.title'),
      select: [world.cluster?.name ?? ''],
      menu: file(t('consoles-cluadmin:menu.new'), t('consoles-cluadmin:menu.newNode')),
      fields: [
        {
          kind: 'add',
          label: t('consoles-cluadmin:field.computerName'),
          value: node,
          button: t('consoles-cluadmin:button.add'),
          why: t('coach:field.computerName'),
        },
        text(
          t('consoles-cluadmin:field.password'),
          findClusterServiceAccount(world)?.password ?? '',
          t('coach:field.servicePassword'),
        ),
      ],
    }),
  setNetworkProperties: buildNetworkPath,
  setNetworkPriority: buildPriorityPath,
  setGroupProperties: buildGroupPath,
  setResourceProperties: buildResourcePath,
  resumeNode: ({ node }, world) =>
    clusterPath(world, { title: '', select: [node], menu: file(t('consoles-cluadmin:menu.resumeNode')) }),
  // Cluster Administrator has no field for switches, and it can connect only to a running cluster.
  startClusterService: ({ node, switches }, world) =>
    switches === undefined && listActiveMembers(world).length > 0
      ? clusterPath(world, {
          title: '',
          select: [node],
          menu: file(t('consoles-cluadmin:menu.startService')),
        })
      : null,
  createGroup: ({ group }, world) =>
    clusterPath(world, {
      title: t('consoles-cluadmin:newGroup.title'),
      select: [t('consoles-cluadmin:folder.groups')],
      menu: file(t('consoles-cluadmin:menu.new'), t('consoles-cluadmin:menu.newGroup')),
      fields: [text(t('consoles-cluadmin:field.name'), group)],
    }),
  createResource: (command, world) =>
    clusterPath(world, {
      title: t('consoles-cluadmin:newResource.title'),
      valuesReason:
        command.dependsOn.length > 0
          ? t('coach:values.dependencies', { resource: command.resource })
          : undefined,
      select: [command.group],
      menu: file(t('consoles-cluadmin:menu.new'), t('consoles-cluadmin:menu.newResource')),
      fields: [
        name(command.resource, 'resource'),
        resourceTypeField(command.resourceType),
        ...command.dependsOn.map(
          (value) =>
            ({
              kind: 'take',
              label: t('coach:summary.dependency'),
              value,
              why: t('coach:field.dependency', { name: value }),
            }) as const,
        ),
        ...parameterFields(command),
        ...diskField(world, command),
      ],
    }),
  changeResourceGroup: ({ resource, group }, world) =>
    clusterPath(world, {
      title: '',
      question: t('consoles-cluadmin:question.changeGroup', { name: resource, others: group }),
      select: [t('consoles-cluadmin:folder.resources'), resource],
      menu: file(t('consoles-cluadmin:menu.changeGroup'), group),
    }),
  onlineResource: ({ resource }, world) => {
    const group = rows(world, 'group').find((row) =>
      listGroupResources(world, row).some(({ name }) => name === resource),
    );
    return clusterPath(world, {
      title: '',
      select: [group?.name ?? '', resource],
      menu: file(t('consoles-cluadmin:menu.bringOnline')),
    });
  },
  onlineGroup: ({ group }, world) => groupPath(world, group, t('consoles-cluadmin:menu.bringOnline')),
  offlineGroup: ({ group }, world) => groupPath(world, group, t('consoles-cluadmin:menu.takeOffline')),
  moveGroup: ({ group, to }, world) =>
    groupPath(
      world,
      group,
      t('consoles-cluadmin:menu.moveGroup'),
      to || t('consoles-cluadmin:menu.bestPossible'),
    ),
  upgradeVirtualServer: ({ resource }, world) =>
    clusterPath(world, {
      title: '',
      question: resource,
      select: [t('consoles-cluadmin:folder.resources'), resource],
      menu: file(t('consoles-cluadmin:menu.upgradeEvs')),
    }),
  installExchangeServicePack: ({ node, pack }) => {
    const label = t('consoles-exchange:update.pack', {
      pack,
      build: getExchangeBuild({ servicePack: pack }),
    });
    return {
      node,
      console: 'exchange-service-pack',
      dialogs: [t('consoles-exchange:update.title')],
      fields: [{ kind: 'radio', label, why: t('coach:field.servicePack') }],
    };
  },
  installExchange: ({ node }) => ({
    node,
    console: 'exchange-setup',
    dialogs: [t('consoles-exchange:setup.title')],
    fields: [{ kind: 'radio', label: t('consoles-exchange:setup.agree') }],
  }),
  installWindowsComponents: ({ node, components }) => ({
    node,
    console: 'windows-components',
    dialogs: [t('consoles-windows:components.title')],
    fields: components.map((component) => ({
      kind: 'box',
      label: t(`values:windowsComponent.${component}`),
      isOn: true,
    })),
  }),
};

/** Returns the navigation steps for a command, or null if none are defined. */
export function findConsolePath(world: World, command: CommandOf<CommandType>): ConsolePath | null {
  if (getGenerationRules(world).isServerCore) return findManagerPath(world, command);
  const path = paths[command.type] as PathBuilder<CommandType> | undefined;
  return path?.(command as never, world) ?? null;
}
