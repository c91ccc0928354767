import type { ComponentType, ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { diskLetterOrMountPath, listClusterNodes, rows } from '#domain/selectors';
import { CheckBox, DualListBox, IpAddressField, ListBox, Select, TextField } from '#ui';
import type { Draft } from '../../shared/draft.ts';
import {
  listClientNetworkNames,
  listDependencyOptions,
  type NewResourceFields,
  type NewResourcePageId,
} from '../model/new-resource.ts';
import { findParameterPageId, withPageParameterDefaults } from '../model/parameter-pages.ts';
import { listBuiltInResourceTypes, resourceTypeLabelKeys } from '../model/resource-types.ts';
import { ReadOnlyPropertyList } from '../properties/read-only-property-list.tsx';
import { RegistryReplicationPage } from '../properties/registry-replication-page.tsx';
import { ResourceParameterForm } from '../properties/resource-parameter-form.tsx';
import { formatSharedDiskLabel } from '../views/disk-label.ts';

export interface ResourcePageProps extends Draft<NewResourceFields> {
  readonly world: World;
}

/** Page props limited to a subset of the fields, so that other wizards can reuse the page. */
interface FieldSubsetProps<Key extends keyof NewResourceFields> extends Draft<Pick<NewResourceFields, Key>> {
  readonly world: World;
}

/** The component for each page of the New Resource wizard. */
export const resourcePageComponents: Readonly<Record<NewResourcePageId, ComponentType<ResourcePageProps>>> = {
  resource: ResourcePage,
  owners: OwnersPage,
  dependencies: DependenciesPage,
  tcpip: TcpipPage,
  networkName: NetworkNamePage,
  disk: DiskPage,
  adminGroup: AdminGroupPage,
  routingGroup: RoutingGroupPage,
  dataDirectory: DataDirectoryPage,
  summary: SummaryPage,
  registryReplication: ReplicationPage,
  fileShare: TypeParametersPage,
  printSpooler: TypeParametersPage,
  genericApplication: TypeParametersPage,
  genericService: TypeParametersPage,
  genericScript: TypeParametersPage,
};

function ResourcePage({ world, bind, bindCheckBox }: ResourcePageProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const types = listBuiltInResourceTypes(world);
  return (
    <>
      <TextField label={t('field.name')} {...bind('resource')} shouldFocus />
      <TextField label={t('field.description')} {...bind('description')} />
      <Select
        label={t('field.resourceType')}
        {...bind('resourceType')}
        options={types.map((id) => ({ id, label: t(`resourceType.${resourceTypeLabelKeys[id]}`) }))}
      />
      <Select
        label={t('field.group')}
        {...bind('group')}
        options={rows(world, 'group').map((group) => ({ id: group.name, label: group.name }))}
      />
      <CheckBox {...bindCheckBox('separateMonitor')}>{t('field.separateMonitor')}</CheckBox>
    </>
  );
}

function OwnersPage({ world, fields, change }: ResourcePageProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  return (
    <DualListBox
      availableLabel={t('field.availableNodes')}
      chosenLabel={t('field.possibleOwners')}
      options={listClusterNodes(world).map((node) => ({ id: node.name, label: node.name }))}
      chosenIds={fields.possibleOwners}
      onChange={(possibleOwners) => change({ possibleOwners })}
    />
  );
}

function DependenciesPage({ world, fields, change }: ResourcePageProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  return (
    <DualListBox
      availableLabel={t('field.availableResources')}
      chosenLabel={t('field.dependencies')}
      options={listDependencyOptions(world, fields.group).map((name) => ({ id: name, label: name }))}
      chosenIds={fields.dependsOn}
      onChange={(dependsOn) => change({ dependsOn })}
    />
  );
}

/** The TCP/IP Address Parameters page (E-26). */
export function TcpipPage({
  world,
  fields,
  change,
  bind,
  bindCheckBox,
}: FieldSubsetProps<'address' | 'mask' | 'network' | 'enableNetbios'>): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  return (
    <>
      <IpAddressField label={t('field.address')} {...bind('address')} />
      <IpAddressField label={t('field.mask')} {...bind('mask')} />
      <Select
        label={t('field.network')}
        value={fields.network === '' ? null : fields.network}
        onChange={(network) => change({ network })}
        options={listClientNetworkNames(world).map((name) => ({ id: name, label: name }))}
      />
      <CheckBox {...bindCheckBox('enableNetbios')}>{t('field.enableNetbios')}</CheckBox>
    </>
  );
}

/** The Network Name Parameters page (E-27). */
export function NetworkNamePage({
  bind,
  bindCheckBox,
}: Omit<FieldSubsetProps<'networkName' | 'requireDns' | 'requireKerberos'>, 'world'>): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  return (
    <>
      <TextField label={t('field.name')} {...bind('networkName')} />
      <CheckBox {...bindCheckBox('requireDns')}>{t('field.requireDns')}</CheckBox>
      <CheckBox {...bindCheckBox('requireKerberos')}>{t('field.requireKerberos')}</CheckBox>
    </>
  );
}

function DiskPage({ world, fields, change }: ResourcePageProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const disks = rows(world, 'disk').flatMap((disk) =>
    disk.volume === null || disk.dynamic === true || disk.gpt === true ? [] : [{ disk, volume: disk.volume }],
  );
  return (
    <ListBox
      label={t('field.disk')}
      options={disks.map(({ disk, volume }) => ({
        id: diskLetterOrMountPath(world, disk.id),
        label: formatSharedDiskLabel(t, world, disk, volume),
      }))}
      selectedIds={fields.disk === '' ? [] : [fields.disk]}
      onSelect={([disk]) => disk !== undefined && change({ disk })}
      emptyText={t('field.noDisks')}
    />
  );
}

function AdminGroupPage({ world, bind }: ResourcePageProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  return (
    <Select
      label={t('field.administrativeGroup')}
      {...bind('administrativeGroup')}
      options={world.directory.administrativeGroups.map((name) => ({ id: name, label: name }))}
    />
  );
}

function RoutingGroupPage({ world, bind }: ResourcePageProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  return (
    <Select
      label={t('field.routingGroup')}
      {...bind('routingGroup')}
      options={world.directory.routingGroups.map((name) => ({ id: name, label: name }))}
    />
  );
}

function DataDirectoryPage({ bind }: ResourcePageProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  return (
    <TextField
      label={t('field.dataDirectory')}
      description={t('field.dataDirectoryHint')}
      {...bind('dataDirectory')}
      isMono
      shouldFocus
    />
  );
}

function TypeParametersPage({ fields, change }: ResourcePageProps): ReactNode {
  const page = findParameterPageId(fields.resourceType);
  return page === undefined ? null : (
    <ResourceParameterForm
      page={page}
      parameters={withPageParameterDefaults(page, fields.program)}
      onChange={(part) => change({ program: { ...fields.program, ...part } })}
    />
  );
}

function ReplicationPage({ bind }: ResourcePageProps): ReactNode {
  return <RegistryReplicationPage {...bind('checkpoints')} />;
}

function SummaryPage({ fields }: ResourcePageProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const lines = [
    [t('field.name'), fields.resource],
    [t('field.group'), fields.group],
    [t('field.administrativeGroup'), fields.administrativeGroup],
    [t('field.routingGroup'), fields.routingGroup],
    [t('field.dataDirectory'), fields.dataDirectory],
  ] as const;
  return <ReadOnlyPropertyList lines={lines} />;
}
