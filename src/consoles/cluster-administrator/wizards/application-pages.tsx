import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { listVirtualServerGroups, rows } from '#domain/selectors';
import { CheckBox, DualListBox, IpAddressField, RadioGroup, Select, TextField } from '#ui';
import { createDraft, type Draft } from '../../shared/draft.ts';
import {
  getExistingGroupName,
  getSelectedGroupDraft,
  getVirtualServerGroupName,
  getVirtualServerResourceNames,
  listApplicationDependencyOptions,
  patchSelectedGroupDraft,
  withMatchingNetwork,
} from '../model/application.ts';
import { type NewResourceFields, withDerivedResourceFields } from '../model/new-resource.ts';
import { listBuiltInResourceTypes } from '../model/resource-types.ts';
import { resourceTypeLabel } from '../views/texts.ts';
import type { ApplicationPageProps } from './application-advanced.tsx';

/** The Select or Create a Virtual Server page. */
export function VirtualServerPage({ world, fields, change, bind }: ApplicationPageProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  return (
    <>
      <RadioGroup
        label={t('application.page.server.title')}
        labelPlacement="hidden"
        {...bind('server')}
        options={[
          { id: 'new', label: t('application.newServer') },
          { id: 'existing', label: t('application.existingServer') },
        ]}
      />
      <Select
        label={t('application.server')}
        value={fields.existingServer === '' ? null : fields.existingServer}
        onChange={(existingServer) => change({ existingServer })}
        options={listVirtualServerGroups(world).map(({ name }) => ({ id: name, label: name }))}
        isDisabled={fields.server === 'new'}
      />
    </>
  );
}

/** The Resource Group for the Virtual Server page, which selects a new or an existing group. */
export function ResourceGroupPage({ world, fields, change, bind }: ApplicationPageProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  return (
    <>
      <RadioGroup
        label={t('application.page.resourceGroup.title')}
        labelPlacement="hidden"
        {...bind('groupChoice')}
        options={[
          { id: 'new', label: t('application.newGroup') },
          { id: 'existing', label: t('application.existingGroup') },
        ]}
      />
      <Select
        label={t('field.group')}
        value={fields.existingGroup === '' ? null : fields.existingGroup}
        onChange={(existingGroup) => change({ existingGroup })}
        options={rows(world, 'group').map(({ name }) => ({ id: name, label: name }))}
        isDisabled={fields.groupChoice === 'new'}
      />
    </>
  );
}

/** The Resource Group Name page, which names a new group or renames an existing one (E-28). */
export function GroupNamePage({ fields, change }: ApplicationPageProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const group = createDraft(getSelectedGroupDraft(fields), (part) =>
    change(patchSelectedGroupDraft(fields, part)),
  );
  return (
    <>
      <TextField label={t('field.name')} {...group.bind('name')} shouldFocus />
      <TextField label={t('field.description')} {...group.bind('description')} />
    </>
  );
}

/** The Virtual Server Access Information page, which asks for the network name and IP address. */
export function NetworkNameAndAddressPage({ world, fields, change, bind }: ApplicationPageProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  return (
    <>
      <TextField label={t('field.networkName')} {...bind('networkName')} shouldFocus />
      <IpAddressField
        label={t('field.ipAddress')}
        value={fields.address}
        onChange={(address) => change(withMatchingNetwork(world, { address }))}
      />
    </>
  );
}

/** The Create Application Cluster Resource page, which asks whether to create an application resource. */
export function ApplicationResourceChoicePage({ fields, change }: ApplicationPageProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  return (
    <RadioGroup
      label={t('application.wants')}
      value={fields.wantsApplication ? 'yes' : 'no'}
      onChange={(answer) => change({ wantsApplication: answer === 'yes' })}
      options={[
        { id: 'yes', label: t('application.wantsYes') },
        { id: 'no', label: t('application.wantsNo') },
      ]}
    />
  );
}

/** Returns the draft of the application resource. A change also updates the fields that depend on it. */
export function getResourceDraft({ world, fields, change }: ApplicationPageProps): Draft<NewResourceFields> {
  const { application } = fields;
  return createDraft({ ...application, group: getVirtualServerGroupName(fields) }, (part) =>
    change({ application: { ...application, ...withDerivedResourceFields(world, application, part) } }),
  );
}

/** The Application Resource Type page. */
export function ResourceTypePage(props: ApplicationPageProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const types = listBuiltInResourceTypes(props.world);
  return (
    <Select
      label={t('field.resourceType')}
      {...getResourceDraft(props).bind('resourceType')}
      options={types.map((id) => ({ id, label: resourceTypeLabel(id) }))}
    />
  );
}

/** The Application Resource Name and Description page. */
export function ResourceNamePage(props: ApplicationPageProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const resource = getResourceDraft(props);
  return (
    <>
      <TextField label={t('field.name')} {...resource.bind('resource')} shouldFocus />
      <TextField label={t('field.description')} {...resource.bind('description')} />
      <CheckBox {...resource.bindCheckBox('separateMonitor')}>{t('field.separateMonitor')}</CheckBox>
    </>
  );
}

/** The Dependencies page. It also offers the resources that the wizard is about to create. */
export function ApplicationDependenciesPage(props: ApplicationPageProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  return (
    <DualListBox
      availableLabel={t('field.availableResources')}
      chosenLabel={t('field.dependencies')}
      options={listApplicationDependencyOptions(props.world, props.fields).map((name) => ({
        id: name,
        label: name,
      }))}
      chosenIds={props.fields.application.dependsOn}
      onChange={(dependsOn) => getResourceDraft(props).change({ dependsOn })}
    />
  );
}

/** Summarizes everything that the wizard will create. */
export function SummaryPage({ fields }: ApplicationPageProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const { application } = fields;
  const used = getExistingGroupName(fields);
  const names = getVirtualServerResourceNames(fields);
  const lines: readonly (readonly [string, string])[] = [
    [t('application.server'), getVirtualServerGroupName(fields)],
    ...(fields.server === 'new'
      ? [
          [t('field.group'), used === '' ? t('application.madeNew') : used] as const,
          [t('field.networkName'), `${fields.networkName} (${names.name})`] as const,
          [t('field.ipAddress'), `${fields.address} (${names.ip})`] as const,
          [t('field.network'), fields.network] as const,
        ]
      : []),
    ...(fields.wantsApplication
      ? [
          [t('application.resource'), application.resource] as const,
          [t('field.resourceType'), resourceTypeLabel(application.resourceType)] as const,
          [t('application.dependsOn'), application.dependsOn.join(', ') || '-'] as const,
        ]
      : [[t('application.resource'), t('application.none')] as const]),
  ];
  return (
    <dl className="wizard-facts wizard-summary c-sunken" tabIndex={0}>
      {lines.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}
