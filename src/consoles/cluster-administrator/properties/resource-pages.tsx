import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Resource, ResourceParameterFields, World } from '#domain';
import { isSystemAttendant, listBasicParameters } from '#domain/selectors';
import { CheckBox, DualListBox, TextField } from '#ui';
import type { Draft } from '../../shared/draft.ts';
import { listDependencyOptions } from '../model/new-resource.ts';
import type { ResourceDraft } from '../model/resource-draft.ts';
import { resourceDisplayState } from '../model/states.ts';
import { describeParameters } from '../views/resource-texts.ts';
import { resourceTypeLabel } from '../views/texts.ts';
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
          [t('field.resourceType'), resourceTypeLabel(resource.resourceType)],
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

/** The Parameters tab. The System Attendant's parameters can be changed only with cluster.exe. */
export function ParametersPage({ world, resource, fields, change }: ResourceSheetPageProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const { parameters: values } = fields;
  const set = (part: ResourceParameterFields) => change({ parameters: { ...values, ...part } });
  if (isSystemAttendant(resource))
    return <ReadOnlyPropertyList lines={describeParameters(t, resource.resourceType, values)} />;
  if (resource.resourceType === 'Physical Disk')
    return (
      <DiskParameters
        world={world}
        resource={resource}
        disk={values.disk}
        onChange={(disk) => set({ disk })}
      />
    );
  const parameters = listBasicParameters(resource.resourceType);
  return <ResourceParameterForm world={world} parameters={parameters} values={values} onChange={set} />;
}
