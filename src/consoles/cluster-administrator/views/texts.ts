import type { TFunction } from 'i18next';
import { resourceTypeTextKeys } from '#content';
import { isBuiltInResourceType } from '#domain/selectors';
import { t } from '#i18n';
import type { IconName } from '#ui';
import type { ClusterObject, ObjectDisplayName } from '../model/cluster-object.ts';
import type { DetailsListCell } from '../model/list.ts';

/** The translation function for Cluster Administrator's namespace. */
export type ClusterAdminTranslator = TFunction<'consoles-cluadmin'>;

/** Formats a label. Folder names are translated, and object names are returned unchanged. */
export function formatObjectDisplayName(t: ClusterAdminTranslator, label: ObjectDisplayName): string {
  return 'text' in label ? label.text : t(label.key);
}

export function formatListCell(t: ClusterAdminTranslator, cell: DetailsListCell | undefined): string {
  if (cell === undefined) return '';
  if ('state' in cell) return t(`state.${cell.state}`);
  if ('type' in cell) return resourceTypeLabel(cell.type);
  if ('role' in cell) return t(`role.${cell.role}`);
  return formatObjectDisplayName(t, cell);
}

/** Returns a resource type's display name. Custom types are not translated. */
export const resourceTypeLabel = (name: string): string =>
  isBuiltInResourceType(name) ? t(`consoles-cluadmin:resourceType.${resourceTypeTextKeys[name]}`) : name;

const icons: Readonly<Record<ClusterObject['kind'], IconName>> = {
  cluster: 'cluster',
  groups: 'folder',
  resources: 'folder',
  configuration: 'folder',
  resourceTypes: 'folder',
  networks: 'folder',
  interfaces: 'folder',
  group: 'group',
  resource: 'resource',
  resourceType: 'settings',
  network: 'network',
  interface: 'interface',
  node: 'node',
  activeGroups: 'folder',
  activeResources: 'folder',
  nodeInterfaces: 'folder',
};

export function getObjectIcon(object: ClusterObject): IconName {
  return icons[object.kind];
}
