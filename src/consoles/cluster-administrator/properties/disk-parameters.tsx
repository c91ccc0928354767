import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Resource, World } from '#domain';
import {
  diskLetterOrMountPath,
  findDiskResource,
  getExpectedSignature,
  isSignatureRecognized,
  rows,
} from '#domain/selectors';
import { Select } from '#ui';
import { formatSharedDiskLabel } from '../views/disk-label.ts';
import { ReadOnlyPropertyList } from './read-only-property-list.tsx';

interface DiskParametersProps {
  readonly world: World;
  readonly resource: Resource;
  /** The drive letter or mount point of the selected disk, if any. */
  readonly disk: string | undefined;
  readonly onChange: (disk: string) => void;
}

/** A Physical Disk resource's parameters. If it has no disk that it recognizes, you can select one (H-30). */
export function DiskParameters({ world, resource, disk, onChange }: DiskParametersProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const signature = getExpectedSignature(world, resource.parameters);
  const isRecognized = isSignatureRecognized(world, resource.parameters);
  if (isRecognized && signature !== '')
    return (
      <ReadOnlyPropertyList
        lines={[
          [t('field.disk'), disk ?? ''],
          [t('field.signature'), signature],
        ]}
      />
    );
  const options = rows(world, 'disk').flatMap((row) => {
    const id = diskLetterOrMountPath(world, row.id);
    return row.volume === null || id === '' || findDiskResource(world, row.id) !== undefined
      ? []
      : [{ id, label: formatSharedDiskLabel(t, world, row, row.volume) }];
  });
  return (
    <>
      {isRecognized ? null : <p>{t('properties.diskNotFound', { signature })}</p>}
      {options.length === 0 ? (
        <p>{t('properties.noAvailableDisks')}</p>
      ) : (
        <Select label={t('field.disk')} options={options} value={disk ?? null} onChange={onChange} />
      )}
    </>
  );
}
