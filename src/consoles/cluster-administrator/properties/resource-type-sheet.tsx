import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { RegisteredResourceType } from '#domain/selectors';
import { Icon, NumberField, PropertySheet, TextField } from '#ui';
import type { ClusterDialogProps } from '../cluster-dialog-props.ts';
import { createResourceTypeDraft, resourceTypeDraftToCommands } from '../model/resource-type-draft.ts';
import { resourceTypeLabel } from '../views/texts.ts';
import { ReadOnlyPropertyList } from './read-only-property-list.tsx';
import { usePropertySheet } from './use-property-sheet.ts';

/** A resource type's property sheet, which sets its description and default poll intervals. */
export function ResourceTypeSheet({
  commands,
  resourceType,
  onClose,
}: ClusterDialogProps & { resourceType: RegisteredResourceType }): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const { name, dll, nodes } = resourceType;
  const { draft, change, frame } = usePropertySheet(
    () => createResourceTypeDraft(resourceType),
    (current) => resourceTypeDraftToCommands(resourceType, current),
    commands,
    onClose,
  );
  const general = (
    <>
      <ReadOnlyPropertyList
        lines={[
          [t('field.displayName'), resourceTypeLabel(t, name)],
          [t('field.resourceType'), name],
          [t('field.dll'), dll],
          [t('field.typeNodes'), nodes.join(', ')],
        ]}
      />
      <TextField
        label={t('field.description')}
        value={draft.description}
        onChange={(description) => change({ description })}
      />
      <NumberField
        label={t('properties.looksAlive')}
        value={draft.looksAliveMs}
        onChange={(looksAliveMs) => change({ looksAliveMs })}
        min={1}
        max={4_294_967_295}
        unit={t('unit.milliseconds')}
      />
      <NumberField
        label={t('properties.isAlive')}
        value={draft.isAliveMs}
        onChange={(isAliveMs) => change({ isAliveMs })}
        min={1}
        max={4_294_967_295}
        unit={t('unit.milliseconds')}
      />
    </>
  );
  return (
    <PropertySheet
      title={t('properties.title', { name })}
      icon={<Icon name="settings" />}
      {...frame}
      tabs={[{ id: 'general', label: t('tab.general'), content: general }]}
    />
  );
}
