import type { ComponentType, ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { listClusterNodes, rows } from '#domain/selectors';
import { CheckBox, DualListBox, Select, TextField } from '#ui';
import type { Draft } from '../../shared/draft.ts';
import {
  listDependencyOptions,
  listPageParameters,
  type NewResourceFields,
  type NewResourcePageId,
} from '../model/new-resource.ts';
import { listBuiltInResourceTypes } from '../model/resource-types.ts';
import { ReadOnlyPropertyList } from '../properties/read-only-property-list.tsx';
import { RegistryReplicationPage } from '../properties/registry-replication-page.tsx';
import { ResourceParameterForm } from '../properties/resource-parameter-form.tsx';
import { describeParameters } from '../views/resource-texts.ts';
import { resourceTypeLabel } from '../views/texts.ts';

export interface ResourcePageProps extends Draft<NewResourceFields> {
  readonly world: World;
}

/** The component for each page of the New Resource wizard. */
export const resourcePageComponents: Readonly<Record<NewResourcePageId, ComponentType<ResourcePageProps>>> = {
  resource: ResourcePage,
  owners: OwnersPage,
  dependencies: DependenciesPage,
  parameters: (props) => <ParametersPage page="parameters" {...props} />,
  adminGroup: (props) => <ParametersPage page="adminGroup" {...props} />,
  routingGroup: (props) => <ParametersPage page="routingGroup" {...props} />,
  dataDirectory: (props) => <ParametersPage page="dataDirectory" {...props} />,
  summary: SummaryPage,
  registryReplication: ReplicationPage,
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
        options={types.map((id) => ({ id, label: resourceTypeLabel(id) }))}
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

function ParametersPage({
  page,
  world,
  fields,
  change,
}: ResourcePageProps & { readonly page: NewResourcePageId }): ReactNode {
  return (
    <ResourceParameterForm
      world={world}
      parameters={listPageParameters(page, fields.resourceType)}
      values={fields.parameters}
      onChange={(part) => change({ parameters: { ...fields.parameters, ...part } })}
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
    ...describeParameters(t, fields.resourceType, fields.parameters),
  ] as const;
  return <ReadOnlyPropertyList lines={lines} />;
}
