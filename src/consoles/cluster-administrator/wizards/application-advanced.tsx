import type { TFunction } from 'i18next';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { listBasicParameters } from '#domain/selectors';
import { Button, ListBox, PropertySheet, TextField } from '#ui';
import { createDraft, type Draft, useDraft } from '../../shared/draft.ts';
import {
  type ApplicationWizardFields,
  getSelectedGroupDraft,
  getVirtualServerResourceNames,
  patchSelectedGroupDraft,
  withMatchingNetwork,
} from '../model/application.ts';
import { FailbackPage, FailoverPage } from '../properties/group-sheet.tsx';
import { OwnersField } from '../properties/owners-field.tsx';
import { ResourceParameterForm } from '../properties/resource-parameter-form.tsx';

export interface ApplicationPageProps extends Draft<ApplicationWizardFields> {
  readonly world: World;
}

const categories = ['group', 'ipAddress', 'networkName'] as const;
type Category = (typeof categories)[number];

/** The Advanced Properties page, which opens a sheet for the group, the IP address or the network name. */
export function ApplicationAdvancedPage(props: ApplicationPageProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const [category, setCategory] = useState<Category>('group');
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <ListBox
        label={t('application.categories')}
        options={categories.map((id) => ({ id, label: t(`application.category.${id}`) }))}
        selectedIds={[category]}
        onSelect={([id]) => setCategory(categories.find((each) => each === id) ?? category)}
        onOpen={() => setOpen(true)}
        rows={4}
      />
      <div className="wizard-buttons">
        <Button onPress={() => setOpen(true)}>{t('application.advancedButton')}</Button>
      </div>
      {isOpen ? <AdvancedSheet {...props} category={category} onClose={() => setOpen(false)} /> : null}
    </>
  );
}

/** Edits a copy of the fields and applies it on OK. The wizard page then shows any validation errors. */
function AdvancedSheet({
  world,
  fields,
  change,
  category,
  onClose,
}: ApplicationPageProps & { category: Category; onClose: () => void }): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const draft = useDraft(fields, 'advanced');
  const page = { world, ...draft };
  return (
    <PropertySheet
      title={t('properties.title', { name: t(`application.category.${category}`) })}
      onOk={() => {
        change(draft.fields);
        onClose();
      }}
      onCancel={onClose}
      tabs={category === 'group' ? groupTabs(t, page) : resourceTabs(t, page, category)}
    />
  );
}

type Text = TFunction<'consoles-cluadmin'>;

function groupTabs(t: Text, { world, fields, change }: ApplicationPageProps) {
  const policy = createDraft(getSelectedGroupDraft(fields), (part) =>
    change(patchSelectedGroupDraft(fields, part)),
  );
  const owners = <OwnersField kind="preferred" world={world} {...policy.bind('preferredOwners')} />;
  return [
    { id: 'general', label: t('tab.general'), content: owners },
    { id: 'failover', label: t('tab.failover'), content: <FailoverPage {...policy} /> },
    { id: 'failback', label: t('tab.failback'), content: <FailbackPage {...policy} /> },
  ];
}

function resourceTabs(t: Text, page: ApplicationPageProps, category: 'ipAddress' | 'networkName') {
  const { world, fields, change } = page;
  const parameters = (
    <ResourceParameterForm
      world={world}
      parameters={listBasicParameters(category === 'ipAddress' ? 'IP Address' : 'Network Name')}
      values={fields}
      onChange={(part) => change(withMatchingNetwork(world, part))}
    />
  );
  return [
    { id: 'general', label: t('tab.general'), content: <ResourceGeneralTab {...page} category={category} /> },
    { id: 'parameters', label: t('tab.parameters'), content: parameters },
  ];
}

/** The General tab for a resource that has not been created yet. */
function ResourceGeneralTab({
  world,
  fields,
  change,
  category,
}: ApplicationPageProps & { category: 'ipAddress' | 'networkName' }): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const key = category === 'ipAddress' ? 'ip' : 'name';
  const draft = createDraft(fields[key], (part) => change({ [key]: { ...fields[key], ...part } }));
  return (
    <>
      <TextField
        label={t('field.name')}
        value={draft.fields.resource ?? getVirtualServerResourceNames(fields)[key]}
        onChange={(resource) => draft.change({ resource })}
      />
      <TextField label={t('field.description')} {...draft.bind('description')} />
      <OwnersField kind="possible" world={world} {...draft.bind('possibleOwners')} />
    </>
  );
}
