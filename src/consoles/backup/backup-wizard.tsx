import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { BackupKind, Command } from '#domain';
import { Button, RadioGroup, useRetainedState, Wizard, WizardError, type WizardPage } from '#ui';
import { getRejectionMessage } from '../shared/reason-text.ts';
import type { CommandRunner } from '../shared/use-commands.tsx';
import { type BackupDestination, buildBackupCommand, defaultDestination } from './backup-model.ts';
import { DestinationFields } from './destination-fields.tsx';

export interface BackupWizardProps {
  /** Selects the Automated System Recovery Preparation Wizard or the general Backup Wizard. */
  readonly variant: 'asr' | 'backup';
  readonly node: string;
  readonly commands: CommandRunner;
  /** Submits the command and returns whether it was accepted. */
  readonly onFinish: (command: Command) => boolean;
  readonly onCancel: () => void;
  /** Called when the user clicks Advanced Mode on the Backup Wizard's first page. */
  readonly onAdvanced?: () => void;
  readonly presentation?: 'dialog' | 'window';
}

/** The Backup Wizard or ASR Preparation Wizard. It passes a single backup command to `onFinish`. */
export function BackupWizard(props: BackupWizardProps): ReactNode {
  const { variant, node, commands, onAdvanced } = props;
  const { t } = useTranslation(['consoles-backup', 'values']);
  const [kind, setKind] = useRetainedState<BackupKind>('backupWizard.kind', 'asr');
  const [destination, setDestination] = useRetainedState<BackupDestination>(
    'backupWizard.destination',
    defaultDestination,
  );
  const command = buildBackupCommand(node, kind, destination);
  const result = commands.query(command);
  const blocked = getRejectionMessage(result);
  const pages: readonly WizardPage[] = [
    {
      id: 'welcome',
      kind: 'welcome',
      title: t(`wizard.${variant}.welcome`),
      content: (
        <div className="k-stack">
          <p>{t(`wizard.${variant}.text`)}</p>
          <p>{t(`wizard.${variant}.note`)}</p>
          {onAdvanced === undefined ? null : (
            <div className="k-stack">
              <p>{t('wizard.advancedHint')}</p>
              <div className="k-row">
                <Button onPress={onAdvanced}>{t('wizard.advanced')}</Button>
              </div>
            </div>
          )}
          <p>{t('wizard.continue')}</p>
        </div>
      ),
    },
    {
      id: 'what',
      title: t('wizard.what.title'),
      subtitle: t('wizard.what.sub'),
      isSkipped: variant === 'asr',
      content: (
        <RadioGroup
          label={t('wizard.what.label')}
          value={kind}
          onChange={setKind}
          options={[
            { id: 'asr', label: t('wizard.what.all'), description: t('wizard.what.allHint') },
            {
              id: 'systemState',
              label: t('wizard.what.systemState'),
              description: t('wizard.what.systemStateHint'),
            },
          ]}
        />
      ),
    },
    {
      id: 'destination',
      title: t('destination.title'),
      subtitle: t('destination.sub'),
      canNext: result.ok,
      nextDisabledReason: blocked,
      content: (
        <div className="k-stack">
          <DestinationFields destination={destination} onChange={setDestination} result={result} />
          <WizardError reason={blocked} />
        </div>
      ),
    },
    {
      id: 'completing',
      kind: 'finish',
      title: t(`wizard.${variant}.completing`),
      canNext: result.ok,
      nextDisabledReason: blocked,
      content: (
        <div className="k-stack">
          <p>{t('wizard.settings')}</p>
          <ul className="k-summary">
            <li>{t('wizard.contents', { what: t(`values:backupKind.${kind}`) })}</li>
            <li>
              {t('wizard.media', { media: command.media === 'Tape' ? t('destination.tape') : command.media })}
            </li>
          </ul>
          <p>{t(kind === 'asr' ? 'wizard.floppyLater' : 'wizard.onlySystemState')}</p>
        </div>
      ),
    },
  ];
  return (
    <Wizard
      title={t(`wizard.${variant}.title`)}
      presentation={props.presentation ?? 'dialog'}
      pages={pages}
      onFinish={() => props.onFinish(command)}
      onCancel={props.onCancel}
    />
  );
}
