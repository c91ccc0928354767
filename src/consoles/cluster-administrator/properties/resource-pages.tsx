import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Resource, ResourceParameterFields, World } from '#domain';
import { CheckBox, DualListBox, IpAddressField, Select, TextField } from '#ui';
import type { Draft } from '../../shared/draft.ts';
import { listClientNetworkNames, listDependencyOptions } from '../model/new-resource.ts';
import { findParameterPageId } from '../model/parameter-pages.ts';
import type { ResourceDraft } from '../model/resource-draft.ts';
import { resourceTypeLabelKeys } from '../model/resource-types.ts';
import { resourceDisplayState } from '../model/states.ts';
import { DiskParameters } from './disk-parameters.tsx';
import { OwnersField } from './owners-field.tsx';
import { ReadOnlyPropertyList } from './read-only-property-list.tsx';
import { ResourceParameterForm } from './resource-parameter-form.tsx';

export interface ResourceSheetPageProps extends Draft<ResourceDraft> {
  readonly world: World;
  readonly resource: Resource;
}

/** The General tab: name, description, possible owners and the separate Resource Monitor option. */
export function GeneralPage({ world, resource, bind, bindCheckBox }: ResourceSheetPageProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const group = world.entities.group[resource.group];
  const owner = group === undefined ? undefined : world.entities.node[group.owner];
  return (
    <>
      <TextField label={t('field.name')} {...bind('name')} />
      <TextField label={t('field.description')} {...bind('description')} />
      <OwnersField kind="possible" world={world} {...bind('possibleOwners')} />
      <CheckBox {...bindCheckBox('separateMonitor')}>{t('field.separateMonitor')}</CheckBox>
      <ReadOnlyPropertyList
        lines={[
          [t('field.resourceType'), t(`resourceType.${resourceTypeLabelKeys[resource.resourceType]}`)],
          [t('field.group'), group?.name ?? ''],
          [t('field.state'), t(`state.${resourceDisplayState(world, resource.id).key}`)],
          [t('field.node'), owner?.name ?? ''],
        ]}
      />
    </>
  );
}

/** The Dependencies tab, which offers the other resources in the same group. */
export function DependenciesPage({ world, resource, fields, change }: ResourceSheetPageProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const group = world.entities.group[resource.group]?.name ?? '';
  const others = listDependencyOptions(world, group).filter((name) => name !== resource.name);
  return (
    <DualListBox
      availableLabel={t('field.availableResources')}
      chosenLabel={t('field.dependencies')}
      options={others.map((name) => ({ id: name, label: name }))}
      chosenIds={fields.dependsOn}
      onChange={(dependsOn) => change({ dependsOn })}
    />
  );
}

/**
 * The Parameters tab's keys for IP Address, Network Name and System Attendant resources. Their
 * other private properties require the command line.
 */
export const parametersTabKeys = [
  'address',
  'mask',
  'network',
  'networkName',
  'enableNetbios',
  'requireDns',
  'requireKerberos',
  'administrativeGroup',
  'routingGroup',
  'dataDirectory',
] as const satisfies readonly (keyof ResourceParameterFields)[];

/** The Parameters tab, which holds the type-specific settings. */
export function ParametersPage({ world, resource, fields, change }: ResourceSheetPageProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const { parameters } = fields;
  const set = (part: ResourceParameterFields) => change({ parameters: { ...parameters, ...part } });
  const program = findParameterPageId(resource.resourceType);
  if (program !== undefined)
    return <ResourceParameterForm page={program} parameters={parameters} onChange={set} />;
  if (resource.resourceType === 'Physical Disk')
    return (
      <DiskParameters
        world={world}
        resource={resource}
        disk={parameters.disk}
        onChange={(disk) => set({ disk })}
      />
    );
  // A network name always has both of its options, even if they were never set.
  const isName = resource.resourceType === 'Network Name';
  const flag = (key: 'enableNetbios' | 'requireDns' | 'requireKerberos') =>
    parameters[key] === undefined && !(isName && key !== 'enableNetbios') ? null : (
      <CheckBox
        key={key}
        isChecked={parameters[key] ?? false}
        onChange={(isChecked) => set({ [key]: isChecked })}
      >
        {t(`field.${key}`)}
      </CheckBox>
    );
  const fixed = (key: 'administrativeGroup' | 'routingGroup' | 'dataDirectory') =>
    parameters[key] === undefined ? [] : [[t(`field.${key}`), parameters[key] ?? ''] as const];
  const facts = [...fixed('administrativeGroup'), ...fixed('routingGroup'), ...fixed('dataDirectory')];
  return (
    <>
      {parameters.address === undefined ? null : (
        <IpAddressField
          label={t('field.address')}
          value={parameters.address}
          onChange={(address) => set({ address })}
        />
      )}
      {parameters.mask === undefined ? null : (
        <IpAddressField label={t('field.mask')} value={parameters.mask} onChange={(mask) => set({ mask })} />
      )}
      {parameters.network === undefined && parameters.address === undefined ? null : (
        <Select
          label={t('field.network')}
          value={parameters.network ?? ''}
          onChange={(network) => set({ network })}
          options={[
            ...(parameters.network === undefined ? [{ id: '', label: '' }] : []), // Network deleted (I-3).
            ...listClientNetworkNames(world).map((name) => ({ id: name, label: name })),
          ]}
        />
      )}
      {parameters.networkName === undefined ? null : (
        <TextField
          label={t('field.name')}
          value={parameters.networkName}
          onChange={(networkName) => set({ networkName })}
        />
      )}
      {flag('enableNetbios')}
      {flag('requireDns')}
      {flag('requireKerberos')}
      {facts.length === 0 ? null : <ReadOnlyPropertyList lines={facts} />}
    </>
  );
}
