// The way into Cluster Administrator, and the paths through its property sheets.
import type { CommandOf, World } from '#domain';
import { findResourceByName } from '#domain/selectors';
import { t } from '#i18n';
import { findAdminNode } from '#session';
import type { ConsolePath, GuidedField } from './console-path-model.ts';

/** Builds a path through Cluster Administrator on the first active cluster node. */
export function clusterPath(
  world: World,
  path: Pick<ConsolePath, 'valuesReason' | 'expand' | 'select' | 'menu' | 'fields' | 'question'> & {
    title: string;
  },
) {
  const { title, ...rest } = path;
  return {
    node: findAdminNode(world),
    console: 'cluster-administrator',
    dialogs: [title],
    connectDialog: t('consoles-cluadmin:openConnection.title'),
    ...rest,
  } as const;
}

export const file = (...items: readonly string[]) => [t('consoles-cluadmin:menu.file'), ...items];

/** Builds a path through the property sheet of the last item in `select`. */
const sheetPath = (world: World, select: readonly string[], fields: readonly GuidedField[]) =>
  clusterPath(world, {
    title: t('consoles-cluadmin:properties.title', { name: select.at(-1) ?? '' }),
    select,
    menu: file(t('consoles-cluadmin:menu.properties')),
    fields,
  });

const tab = (id: 'advanced' | 'failover' | 'networkPriority') =>
  ({ kind: 'tab', label: t(`consoles-cluadmin:tab.${id}`) }) as const;

/** Whether a command has one setting, besides its type and its object. */
const hasOneSetting = (command: object): boolean => Object.keys(command).length === 3;

export function buildNetworkPath(
  { network, role }: CommandOf<'setNetworkProperties'>,
  world: World,
): ConsolePath | null {
  if (role !== 'all' && role !== 'internal') return null;
  const path = sheetPath(
    world,
    [t('consoles-cluadmin:folder.networks'), network],
    [
      { kind: 'box', label: t('consoles-cluadmin:properties.enableNetwork'), isOn: true },
      { kind: 'radio', label: t(`consoles-cluadmin:role.${role}`) },
    ],
  );
  return { ...path, expand: [t('consoles-cluadmin:folder.configuration')] };
}

export const buildPriorityPath = ({ networks }: CommandOf<'setNetworkPriority'>, world: World): ConsolePath =>
  sheetPath(
    world,
    [world.cluster?.name ?? ''],
    [
      tab('networkPriority'),
      { kind: 'order', label: t('consoles-cluadmin:tab.networkPriority'), values: networks },
    ],
  );

export function buildGroupPath(command: CommandOf<'setGroupProperties'>, world: World): ConsolePath | null {
  const { group, failoverThreshold } = command;
  if (failoverThreshold === undefined || !hasOneSetting(command)) return null;
  const path = sheetPath(
    world,
    [group],
    [
      tab('failover'),
      { kind: 'text', label: t('consoles-cluadmin:field.threshold'), value: String(failoverThreshold) },
    ],
  );
  return { ...path, parentFolder: t('consoles-cluadmin:folder.groups') };
}

export const listRestartFields = (): readonly GuidedField[] => [
  { kind: 'radio', label: t('consoles-cluadmin:properties.restart') },
  { kind: 'box', label: t('consoles-cluadmin:properties.affectGroup'), isOn: true },
];

/** The coach can add possible owners, but not remove them. */
export function buildOwnerFields(
  world: World,
  resource: string,
  wanted: readonly string[] | undefined,
): readonly GuidedField[] | null {
  const owners = findResourceByName(world, resource)?.possibleOwners.flatMap(
    (id) => world.entities.node[id]?.name ?? [],
  );
  if (wanted === undefined || !owners?.every((one) => wanted.includes(one))) return null;
  const label = t('consoles-cluadmin:field.possibleOwners');
  const added = wanted.filter((one) => !owners.includes(one));
  return [
    { kind: 'modify', label, button: t('consoles-cluadmin:button.modify'), values: added },
    ...added.map((value) => ({ kind: 'take', label, value }) as const),
  ];
}

export function buildResourcePath(
  command: CommandOf<'setResourceProperties'>,
  world: World,
): ConsolePath | null {
  const { resource, possibleOwners, restartAction } = command;
  if (!hasOneSetting(command)) return null;
  const select = [t('consoles-cluadmin:folder.resources'), resource];
  if (restartAction === 'restartAffectGroup')
    return sheetPath(world, select, [tab('advanced'), ...listRestartFields()]);
  const fields = buildOwnerFields(world, resource, possibleOwners);
  if (fields === null) return null;
  const path = sheetPath(world, select, fields);
  return { ...path, dialogs: [...path.dialogs, t('consoles-cluadmin:properties.modifyPossible')] };
}
