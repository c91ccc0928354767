import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { CommandResult, Reason } from '#domain';
import { Icon, RadioGroup, TextField } from '#ui';
import { translateReason } from '../shared/reason-text.ts';
import type { BackupDestination } from './backup-model.ts';

export interface DestinationFieldsProps {
  readonly destination: BackupDestination;
  readonly onChange: (destination: BackupDestination) => void;
  /** The result of validating a backup to this destination. */
  readonly result: CommandResult;
}

/** The inputs for the media type and file name, with any warnings about the destination. */
export function DestinationFields({ destination, onChange, result }: DestinationFieldsProps): ReactNode {
  const { t } = useTranslation('consoles-backup');
  const { mediaType, path } = destination;
  const warnings: readonly Reason[] = result.ok ? result.warnings : [];
  return (
    <div className="k-stack">
      <RadioGroup
        label={t('destination.type')}
        value={mediaType}
        onChange={(id) => onChange({ ...destination, mediaType: id })}
        options={[
          { id: 'tape', label: t('destination.tape') },
          { id: 'file', label: t('destination.file') },
        ]}
      />
      <TextField
        label={t('destination.path')}
        value={path}
        isDisabled={mediaType === 'tape'}
        onChange={(text) => onChange({ ...destination, path: text })}
      />
      {warnings.map((warning) => (
        <p className="k-warnings" role="status" key={warning.reason}>
          <Icon name="event-warning" />
          <span>{translateReason(warning)}</span>
        </p>
      ))}
    </div>
  );
}
