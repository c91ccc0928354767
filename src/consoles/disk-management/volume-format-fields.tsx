import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { CheckBox, Select, TextField } from '#ui';
import type { PartitionFields } from './partition-wizard-model.ts';

export interface VolumeFormatFieldsProps {
  readonly fields: PartitionFields;
  readonly change: (patch: Partial<PartitionFields>) => void;
}

/** The file system and volume label inputs, shared by the partition wizard and the Format dialog. */
export function VolumeFormatFields({ fields, change }: VolumeFormatFieldsProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  return (
    <div className="k-stack">
      <Select
        label={t('disk.partitionWizard.fileSystem')}
        labelPlacement="side"
        value={fields.fileSystem}
        onChange={(id) => change({ fileSystem: id === 'FAT32' ? 'FAT32' : 'NTFS' })}
        options={[
          { id: 'NTFS', label: 'NTFS' },
          { id: 'FAT32', label: 'FAT32' },
        ]}
      />
      <TextField
        label={t('disk.partitionWizard.allocation')}
        labelPlacement="side"
        value={t('disk.partitionWizard.allocationDefault')}
        isReadOnly
      />
      <TextField
        label={t('disk.partitionWizard.label')}
        labelPlacement="side"
        value={fields.label}
        onChange={(label) => change({ label })}
        maxLength={32}
      />
      <CheckBox isChecked isDisabled>
        {t('disk.partitionWizard.quick')}
      </CheckBox>
    </div>
  );
}
