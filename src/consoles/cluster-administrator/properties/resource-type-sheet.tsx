import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { RegisteredResourceType } from '#domain/selectors';
import { NumberField, TextField } from '#ui';
import { CommandSheet } from '../../shared/command-dialogs.tsx';
import { useDraft } from '../../shared/draft.ts';
import type { ClusterDialogProps } from '../cluster-dialog-props.ts';
import { createResourceTypeDraft, resourceTypeDraftToCommands } from '../model/resource-type-draft.ts';
import { resourceTypeLabel } from '../views/texts.ts';
import { ReadOnlyPropertyList } from './read-only-property-list.tsx';

/** A resource type's property sheet, which sets its description and default poll intervals. */
export function ResourceTypeSheet({
  commands,
  resourceType,
  onClose,
}: ClusterDialogProps & { resourceType: RegisteredResourceType }): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const { name, dll, nodes } = resourceType;
  const { fields, bind } = useDraft(() => createResourceTypeDraft(resourceType));
  const general = (
    <>
      <ReadOnlyPropertyList
        lines={[
          [t('field.displayName'), resourceTypeLabel(name)],
          [t('field.resourceType'), name],
          [t('field.dll'), dll],
          [t('field.typeNodes'), nodes.join(', ')],
        ]}
      />
      <TextField label={t('field.description')} {...bind('description')} />
      <NumberField
        label={t('properties.looksAlive')}
        {...bind('looksAliveMs')}
        min={1}
        max={4_294_967_295}
        unit={t('unit.milliseconds')}
      />
      <NumberField
        label={t('properties.isAlive')}
        {...bind('isAliveMs')}
        min={1}
        max={4_294_967_295}
        unit={t('unit.milliseconds')}
      />
    </>
  );
  return (
    <CommandSheet
      title={t('properties.title', { name })}
      icon="settings"
      hasApply
      showsWarnings
      commands={commands}
      changes={resourceTypeDraftToCommands(resourceType, fields)}
      onClose={onClose}
      tabs={[{ id: 'general', label: t('tab.general'), content: general }]}
    />
  );
}
