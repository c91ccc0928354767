import type { ComponentType, ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { diskLetterOrMountPath, listClusterNodes, rows } from '#domain/selectors';
import { CheckBox, DualListBox, IpAddressField, ListBox, Select, TextField } from '#ui';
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

export interface ResourcePageProps {
  readonly world: World;
  readonly fields: NewResourceFields;
  readonly change: (fields: Partial<NewResourceFields>) => void;
}

/** Page props limited to a subset of the fields, so that other wizards can reuse the page. */
interface FieldSubsetProps<K extends keyof NewResourceFields> {
  readonly world: World;
  readonly fields: Pick<NewResourceFields, K>;
  readonly change: (fields: Partial<Pick<NewResourceFields, K>>) => void;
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

function ResourcePage({ world, fields, change }: ResourcePageProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const types = listBuiltInResourceTypes(world);
  return (
    <>
      <TextField
        label={t('field.name')}
        value={fields.resource}
        onChange={(resource) => change({ resource })}
        shouldFocus
      />
      <TextField
        label={t('field.description')}
        value={fields.description}
        onChange={(description) => change({ description })}
      />
      <Select
        label={t('field.resourceType')}
        value={fields.resourceType}
        onChange={(id) => change({ resourceType: types.find((type) => type === id) ?? fields.resourceType })}
        options={types.map((id) => ({ id, label: t(`resourceType.${resourceTypeLabelKeys[id]}`) }))}
      />
      <Select
        label={t('field.group')}
        value={fields.group}
        onChange={(group) => change({ group })}
        options={rows(world, 'group').map((group) => ({ id: group.name, label: group.name }))}
      />
      <CheckBox
        isChecked={fields.separateMonitor}
        onChange={(separateMonitor) => change({ separateMonitor })}
      >
        {t('field.separateMonitor')}
      </CheckBox>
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
}: FieldSubsetProps<'address' | 'mask' | 'network' | 'enableNetbios'>): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  return (
    <>
      <IpAddressField
        label={t('field.address')}
        value={fields.address}
        onChange={(address) => change({ address })}
      />
      <IpAddressField label={t('field.mask')} value={fields.mask} onChange={(mask) => change({ mask })} />
      <Select
        label={t('field.network')}
        value={fields.network === '' ? null : fields.network}
        onChange={(network) => change({ network })}
        options={listClientNetworkNames(world).map((name) => ({ id: name, label: name }))}
      />
      <CheckBox isChecked={fields.enableNetbios} onChange={(enableNetbios) => change({ enableNetbios })}>
        {t('field.enableNetbios')}
      </CheckBox>
    </>
  );
}

/** The Network Name Parameters page (E-27). */
export function NetworkNamePage({
  fields,
  change,
}: Omit<FieldSubsetProps<'networkName' | 'requireDns' | 'requireKerberos'>, 'world'>): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  return (
    <>
      <TextField
        label={t('field.name')}
        value={fields.networkName}
        onChange={(networkName) => change({ networkName })}
      />
      <CheckBox isChecked={fields.requireDns} onChange={(requireDns) => change({ requireDns })}>
        {t('field.requireDns')}
      </CheckBox>
      <CheckBox
        isChecked={fields.requireKerberos}
        onChange={(requireKerberos) => change({ requireKerberos })}
      >
        {t('field.requireKerberos')}
      </CheckBox>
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

function AdminGroupPage({ world, fields, change }: ResourcePageProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  return (
    <Select
      label={t('field.administrativeGroup')}
      value={fields.administrativeGroup}
      onChange={(administrativeGroup) => change({ administrativeGroup })}
      options={world.directory.administrativeGroups.map((name) => ({ id: name, label: name }))}
    />
  );
}

function RoutingGroupPage({ world, fields, change }: ResourcePageProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  return (
    <Select
      label={t('field.routingGroup')}
      value={fields.routingGroup}
      onChange={(routingGroup) => change({ routingGroup })}
      options={world.directory.routingGroups.map((name) => ({ id: name, label: name }))}
    />
  );
}

function DataDirectoryPage({ fields, change }: ResourcePageProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  return (
    <TextField
      label={t('field.dataDirectory')}
      description={t('field.dataDirectoryHint')}
      value={fields.dataDirectory}
      onChange={(dataDirectory) => change({ dataDirectory })}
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

function ReplicationPage({ fields, change }: ResourcePageProps): ReactNode {
  return (
    <RegistryReplicationPage keys={fields.checkpoints} onChange={(checkpoints) => change({ checkpoints })} />
  );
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
