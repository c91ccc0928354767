import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { formatNumber } from '#i18n';
import { RadioGroup, TextField, Wizard } from '#ui';
import type { ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { warningTexts } from '../shared/reason-text.ts';
import { useCommandWizard } from '../shared/use-command-wizard.tsx';
import type { CommandRunner } from '../shared/use-commands.tsx';
import { WarningList } from '../shared/warning-list.tsx';
import { useDiskFormatters } from './disk-formatters.ts';
import { DriveLetterOrPathFields } from './drive-letter-or-path-fields.tsx';
import { listAvailableDriveLetters } from './drive-letters.ts';
import {
  buildFormatVolumeCommand,
  initialPartitionWizardState,
  type PartitionFields,
  type PartitionPageId,
  partitionPageIds,
  partitionWizardSpec,
} from './partition-wizard-model.ts';
import { VolumeFormatFields } from './volume-format-fields.tsx';

export interface PartitionWizardProps extends ConsoleDialogProps {
  readonly node: string;
  readonly disk: number;
  /** Whether the disk is dynamic and therefore gets a simple volume instead of a primary partition. */
  readonly isDynamic: boolean;
  readonly sizeMb: number;
}

/**
 * The New Partition Wizard, or New Volume Wizard for a dynamic disk. The new volume always fills the disk.
 */
export function PartitionWizard({
  node,
  disk,
  isDynamic,
  sizeMb,
  commands,
  onClose,
}: PartitionWizardProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const keyPrefix = isDynamic ? 'disk.volumeWizard' : 'disk.partitionWizard';
  const label = t('disk.partitionWizard.defaultLabel');
  const wizard = useCommandWizard(
    partitionWizardSpec,
    () => initialPartitionWizardState(node, disk, firstLetter(node, disk, commands), label),
    () => 'format',
    commands,
  );
  const { fields, change } = wizard.draft;
  const letters = listAvailableDriveLetters((letter) =>
    commands.query(buildFormatVolumeCommand({ ...fields, letter, mountPath: undefined })),
  );
  const content: Readonly<Record<PartitionPageId, ReactNode>> = {
    welcome: <p>{t(`${keyPrefix}.welcomeText`)}</p>,
    type: isDynamic ? <VolumeTypePage /> : <TypePage />,
    size: <SizePage sizeMb={sizeMb} keyPrefix={keyPrefix} />,
    letter: (
      <DriveLetterOrPathFields
        kinds={['letter', 'folder']}
        kind={fields.mountPath === undefined ? 'letter' : 'folder'}
        onKind={(kind) => change({ mountPath: kind === 'folder' ? '' : undefined })}
        letters={letters}
        letter={fields.letter}
        onLetter={(letter) => change({ letter })}
        path={fields.mountPath ?? ''}
        onPath={(mountPath) => change({ mountPath })}
      />
    ),
    format: <VolumeFormatFields {...wizard.draft} />,
    completing: (
      <>
        <Summary fields={fields} sizeMb={sizeMb} keyPrefix={keyPrefix} />
        <WarningList texts={warningTexts(commands.query(buildFormatVolumeCommand(fields)))} />
      </>
    ),
  };
  const pages = partitionPageIds.map((id) =>
    wizard.withValidation({
      id,
      title: t(`${keyPrefix}.${id}`),
      ...(id === 'welcome' || id === 'completing' ? {} : { subtitle: t(`${keyPrefix}.${id}Sub`) }),
      kind: id === 'welcome' ? 'welcome' : id === 'completing' ? 'finish' : 'interior',
      content: content[id],
    }),
  );
  return (
    <Wizard
      title={t(`${keyPrefix}.title`)}
      pages={pages}
      pageId={wizard.page}
      onPageChange={wizard.goTo}
      onFinish={() => wizard.submit() && onClose()}
      onCancel={onClose}
    />
  );
}

/** The translation key prefix for each version of the wizard. */
type KeyPrefix = 'disk.partitionWizard' | 'disk.volumeWizard';

function firstLetter(node: string, disk: number, commands: CommandRunner): string {
  const fields: PartitionFields = { node, disk, letter: '', fileSystem: 'NTFS', label: '' };
  return (
    listAvailableDriveLetters((letter) =>
      commands.query(buildFormatVolumeCommand({ ...fields, letter })),
    )[0] ?? ''
  );
}

function TypePage(): ReactNode {
  const { t } = useTranslation('consoles-windows');
  return (
    <div className="k-stack">
      <RadioGroup
        label={t('disk.partitionWizard.typePrompt')}
        value="primary"
        onChange={() => {}}
        options={[
          { id: 'primary', label: t('disk.partitionWizard.primary') },
          { id: 'extended', label: t('disk.partitionWizard.extended'), isDisabled: true },
          { id: 'logical', label: t('disk.partitionWizard.logical'), isDisabled: true },
        ]}
      />
      <p>{t('disk.partitionWizard.typeHelp')}</p>
      <p className="k-note">{t('disk.partitionWizard.typeOthers')}</p>
    </div>
  );
}

/** The volume type page for a dynamic disk. Only Simple is enabled; the other types span several disks. */
function VolumeTypePage(): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const others = ['spanned', 'striped', 'mirrored', 'raid5'] as const;
  return (
    <div className="k-stack">
      <RadioGroup
        label={t('disk.volumeWizard.typePrompt')}
        value="simple"
        onChange={() => {}}
        options={[
          { id: 'simple', label: t('disk.volumeWizard.simple') },
          ...others.map((id) => ({ id, label: t(`disk.volumeWizard.${id}`), isDisabled: true })),
        ]}
      />
      <p>{t('disk.volumeWizard.typeHelp')}</p>
      <p className="k-note">{t('disk.volumeWizard.typeOthers')}</p>
    </div>
  );
}

function SizePage({ sizeMb, keyPrefix }: { sizeMb: number; keyPrefix: KeyPrefix }): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const size = formatNumber(sizeMb);
  return (
    <div className="k-stack">
      <TextField
        label={t('disk.partitionWizard.sizeMaximum')}
        labelPlacement="side"
        value={size}
        isReadOnly
      />
      <TextField
        label={t('disk.partitionWizard.sizeMinimum')}
        labelPlacement="side"
        value={formatNumber(8)}
        isReadOnly
      />
      <TextField
        label={t(`${keyPrefix}.sizeValue`)}
        labelPlacement="side"
        value={size}
        isReadOnly
        description={t('disk.partitionWizard.sizeFixed')}
      />
    </div>
  );
}

interface SummaryProps {
  readonly fields: PartitionFields;
  readonly sizeMb: number;
  readonly keyPrefix: KeyPrefix;
}

function Summary({ fields, sizeMb, keyPrefix }: SummaryProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const texts = useDiskFormatters();
  return (
    <div className="k-stack">
      <p>{t('disk.partitionWizard.completingText')}</p>
      <ul className="k-summary">
        <li>{t(`${keyPrefix}.summaryType`)}</li>
        <li>{t('disk.partitionWizard.summaryDisk', { number: fields.disk })}</li>
        <li>{t(`${keyPrefix}.summarySize`, { size: texts.size(sizeMb) })}</li>
        <li>
          {fields.mountPath === undefined
            ? t('disk.partitionWizard.summaryLetter', { letter: fields.letter })
            : t('disk.place.summary', { path: fields.mountPath.trim() })}
        </li>
        <li>{t('disk.partitionWizard.summaryFileSystem', { fileSystem: fields.fileSystem })}</li>
        <li>{t('disk.partitionWizard.summaryLabel', { label: fields.label })}</li>
      </ul>
    </div>
  );
}
