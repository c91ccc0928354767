import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { CheckBox, Select, TextField } from '#ui';
import type { Draft } from '../shared/draft.ts';
import type { PartitionFields } from './partition-wizard-model.ts';

/** The file system and volume label inputs, shared by the partition wizard and the Format dialog. */
export function VolumeFormatFields({ bind }: Draft<PartitionFields>): ReactNode {
  const { t } = useTranslation('consoles-windows');
  return (
    <div className="k-stack">
      <Select
        label={t('disk.partitionWizard.fileSystem')}
        labelPlacement="side"
        {...bind('fileSystem')}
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
        {...bind('label')}
        maxLength={32}
      />
      <CheckBox isChecked isDisabled>
        {t('disk.partitionWizard.quick')}
      </CheckBox>
    </div>
  );
}
