import type { CommandOf, CommandType, World } from '#domain';
import { accounts, nodeNamed, resourcesOf, rows, serviceAccount } from '#domain/selectors';
import { t } from '#i18n';
import type { ConsoleId } from '#levels';

/** One thing to be set in a dialog, found by its label. What is set already is past. */
export type Field =
  | {
      readonly kind: 'text';
      readonly label: string;
      readonly value: string;
      /** Title of the wizard's page on which it is; a field of another page may be called the same. */
      readonly page?: string;
    }
  | { readonly kind: 'address'; readonly label: string; readonly value: string }
  | { readonly kind: 'choice'; readonly label: string; readonly value: string }
  | { readonly kind: 'radio'; readonly label: string }
  | { readonly kind: 'box'; readonly label: string; readonly isOn: boolean }
  /** A line of a list that is to be taken over by the button beside it. */
  | { readonly kind: 'take'; readonly value: string }
  /** Text that a button takes into a list. */
  | { readonly kind: 'add'; readonly label: string; readonly value: string; readonly button: string }
  /** A button that leads from a line of a list to a further dialog, until the one before it says the value. */
  | { readonly kind: 'open'; readonly line: string; readonly button: string; readonly value: string };

/** Folder of the Start menu in which a console lies. */
export const startFolders = {
  'cluster-administrator': 'administrativeTools',
  'disk-management': 'administrativeTools',
  'users-and-computers': 'administrativeTools',
  'network-connections': 'controlPanel',
  'windows-components': 'controlPanel',
  'exchange-setup': 'exchangeCd',
} as const satisfies { readonly [C in ConsoleId]?: string };

/** The way of a command through a server's windows, from the outside inwards. */
export interface ConsolePath {
  readonly node: string;
  readonly console: keyof typeof startFolders;
  /** Lines of trees and lists, each of which shows the next. */
  readonly select?: readonly string[];
  /** The menu of the menu bar, then what is chosen from it. */
  readonly menu?: readonly string[];
  /** Titles of the dialogs that belong to it. */
  readonly dialogs: readonly string[];
  readonly fields?: readonly Field[];
  /** A question on the way that is to be answered with Yes. */
  readonly question?: string;
}

type PathOf<T extends CommandType> = (command: CommandOf<T>, world: World) => ConsolePath;

/** Cluster Administrator of the first member, or of the computer that is to become it. */
function clusterPath(
  world: World,
  path: Pick<ConsolePath, 'select' | 'menu' | 'fields' | 'question'> & { title: string },
) {
  const { title, ...rest } = path;
  const node = rows(world, 'node').find(({ clusterMember }) => clusterMember)?.name ?? '';
  return {
    node,
    console: 'cluster-administrator',
    dialogs: [title, t('consoles-cluadmin:openConnection.title')],
    ...rest,
  } as const;
}

const file = (...items: readonly string[]) => [t('consoles-cluadmin:menu.file'), ...items];
const text = (label: string, value: string) => ({ kind: 'text', label, value }) as const;
const name = (value: string, page: 'resource' | 'networkName') =>
  ({
    ...text(t('consoles-cluadmin:field.name'), value),
    page: t(`consoles-cluadmin:newResource.page.${page}.title`),
  }) as const;
const address = (label: string, value: string) => ({ kind: 'address', label, value }) as const;
const choice = (label: string, value: string) => ({ kind: 'choice', label, value }) as const;

/** The password that the service's account really has: the trainee may have chosen another one. */
const passwordOf = (world: World, account: string): string =>
  accounts(world).find(({ name }) => name === account)?.password ?? '';

const typeKeys = {
  'IP Address': 'ipAddress',
  'Network Name': 'networkName',
  'Physical Disk': 'physicalDisk',
  'Distributed Transaction Coordinator': 'dtc',
  'Microsoft Exchange System Attendant': 'systemAttendant',
} as const;

/** What the list of types calls it. */
const typeName = (type: string): string =>
  type in typeKeys ? t(`consoles-cluadmin:resourceType.${typeKeys[type as keyof typeof typeKeys]}`) : type;

const parameterFields = ({ parameters }: CommandOf<'createResource'>): readonly Field[] => {
  const field = (key: 'address' | 'mask' | 'network' | 'dataDirectory') =>
    t(`consoles-cluadmin:field.${key}`);
  const values = parameters as Readonly<Record<string, unknown>>;
  const given = (key: string) => (typeof values[key] === 'string' ? String(values[key]) : null);
  const ip = given('address');
  return [
    ...(ip === null ? [] : [address(field('address'), ip)]),
    ...(given('mask') === null ? [] : [address(field('mask'), given('mask') ?? '')]),
    ...(given('network') === null ? [] : [choice(field('network'), given('network') ?? '')]),
    ...(given('networkName') === null ? [] : [name(given('networkName') ?? '', 'networkName')]),
    ...(given('dataDirectory') === null ? [] : [text(field('dataDirectory'), given('dataDirectory') ?? '')]),
  ];
};

/** Ways that are known control by control. A command without a row is named in words. */
const paths: { readonly [T in CommandType]?: PathOf<T> } = {
  configureConnection: ({ node, adapter, ...wanted }, world) => {
    const computer = nodeNamed(world, node);
    const nic = rows(world, 'nic').find(
      (row) => row.node === computer?.id && row.port.endsWith(`/${adapter}`),
    );
    const name = nic?.name ?? '';
    const of = (key: 'address' | 'mask' | 'gateway' | 'preferred') =>
      t(`consoles-windows:network.tcpip.${key}`);
    const sheet = t('consoles-windows:network.properties.title', { name });
    const status = t('consoles-windows:network.state.title', { name });
    return {
      node,
      console: 'network-connections',
      select: [name],
      menu: [t('consoles-windows:common.file'), t('consoles-windows:network.menu.properties')],
      dialogs: [
        status,
        sheet,
        t('consoles-windows:network.tcpip.title'),
        t('consoles-windows:network.error.title'),
      ],
      fields: [
        { kind: 'radio', label: t('consoles-windows:network.tcpip.fixed') },
        address(of('address'), wanted.address),
        address(of('mask'), wanted.mask),
        ...(wanted.gateway === '' ? [] : [address(of('gateway'), wanted.gateway)]),
        ...wanted.dns.slice(0, 1).map((server) => address(of('preferred'), server)),
        {
          kind: 'open',
          button: t('consoles-windows:network.properties.tcpipProperties'),
          line: t('consoles-windows:network.properties.item.tcpip'),
          value: wanted.address,
        },
      ],
    };
  },
  initialiseDisk: ({ node, disk }) => ({
    node,
    console: 'disk-management',
    select: [t('consoles-windows:disk.number', { number: disk })],
    menu: [t('consoles-windows:common.action'), t('consoles-windows:disk.menu.initialise')],
    dialogs: [t('consoles-windows:disk.initialise.title')],
  }),
  formatVolume: ({ node, disk, letter, label }) => ({
    node,
    console: 'disk-management',
    select: [t('consoles-windows:disk.number', { number: disk })],
    menu: [t('consoles-windows:common.action'), t('consoles-windows:disk.menu.new.basic')],
    dialogs: [t('consoles-windows:disk.partitionWizard.title')],
    fields: [
      choice(t('consoles-windows:disk.place.letterLabel'), `${letter}:`),
      text(t('consoles-windows:disk.partitionWizard.label'), label),
    ],
  }),
  createUser: ({ name, displayName, password }, world) => {
    const of = (key: 'fullName' | 'logonName' | 'password' | 'confirm' | 'mustChange' | 'neverExpires') =>
      t(`consoles-windows:users.wizard.${key}`);
    return {
      node: rows(world, 'node')[0]?.name ?? '',
      console: 'users-and-computers',
      select: [t('consoles-windows:users.container.users')],
      menu: [
        t('consoles-windows:common.action'),
        t('consoles-windows:users.menu.new'),
        t('consoles-windows:users.menu.user'),
      ],
      dialogs: [t('consoles-windows:users.wizard.title')],
      fields: [
        text(of('fullName'), displayName),
        text(of('logonName'), name),
        text(of('password'), password),
        text(of('confirm'), password),
        { kind: 'box', label: of('mustChange'), isOn: false },
        { kind: 'box', label: of('neverExpires'), isOn: true },
      ],
    };
  },
  createCluster: ({ node, cluster, address: ip, account }, world) => ({
    node,
    console: 'cluster-administrator',
    dialogs: [t('consoles-cluadmin:openConnection.title'), t('consoles-cluadmin:newCluster.title')],
    fields: [
      choice(t('consoles-cluadmin:openConnection.action'), t('consoles-cluadmin:openConnection.create')),
      text(t('consoles-cluadmin:field.clusterName'), cluster),
      address(t('consoles-cluadmin:field.ipAddress'), ip),
      text(t('consoles-cluadmin:field.userName'), account),
      text(t('consoles-cluadmin:field.password'), passwordOf(world, account)),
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
        },
        text(t('consoles-cluadmin:field.password'), serviceAccount(world)?.password ?? ''),
      ],
    }),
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
      select: [command.group],
      menu: file(t('consoles-cluadmin:menu.new'), t('consoles-cluadmin:menu.newResource')),
      fields: [
        name(command.resource, 'resource'),
        choice(t('consoles-cluadmin:field.resourceType'), typeName(command.resourceType)),
        ...command.dependsOn.map((value) => ({ kind: 'take', value }) as const),
        ...parameterFields(command),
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
      resourcesOf(world, row).some(({ name }) => name === resource),
    );
    return clusterPath(world, {
      title: '',
      select: [group?.name ?? '', resource],
      menu: file(t('consoles-cluadmin:menu.bringOnline')),
    });
  },
  onlineGroup: ({ group }, world) =>
    clusterPath(world, {
      title: '',
      select: [group],
      menu: file(t('consoles-cluadmin:menu.bringOnline')),
    }),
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
      label: t(`events:value.windowsComponent.${component}`),
      isOn: true,
    })),
  }),
};

/** The way of a command, if it is known. */
export function pathOf(world: World, command: CommandOf<CommandType>): ConsolePath | null {
  const path = paths[command.type] as PathOf<CommandType> | undefined;
  return path?.(command as never, world) ?? null;
}
