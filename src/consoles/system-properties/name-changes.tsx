import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { GroupBox, MessageBox, RadioGroup, TextField } from '#ui';
import { CommandDialog, type ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { useDraft } from '../shared/draft.ts';
import { buildJoinDomainCommand, DEFAULT_WORKGROUP } from './computer-name.ts';

export interface ComputerNameChangesDialogProps extends ConsoleDialogProps {
  readonly node: string;
  /** The domain's full name, shown in the welcome message. */
  readonly domain: string;
}

type Step = 'form' | 'welcome' | 'mustRestart';

/** The Computer Name Changes dialog. It joins a domain (L-46), then shows welcome and restart messages. */
export function ComputerNameChangesDialog({
  node,
  domain,
  commands,
  onClose,
}: ComputerNameChangesDialogProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const [step, setStep] = useState<Step>('form');
  const { fields, change, bind } = useDraft({ isDomain: false, name: '' });
  const { isDomain, name } = fields;
  const title = t('system.changes.title');
  if (step === 'welcome')
    return (
      <MessageBox kind="info" title={title} onAnswer={() => setStep('mustRestart')}>
        {t('system.changes.welcome', { domain })}
      </MessageBox>
    );
  if (step === 'mustRestart')
    return (
      <MessageBox kind="info" title={title} onAnswer={onClose}>
        {t('system.changes.mustRestart')}
      </MessageBox>
    );
  return (
    <CommandDialog
      title={title}
      width={25}
      validation="onSubmit"
      problem={isDomain && name.trim() === '' ? t('system.changes.nameMissing') : ''}
      commands={commands}
      changes={isDomain ? [buildJoinDomainCommand(node, name)] : []}
      onDone={isDomain ? () => setStep('welcome') : onClose}
      onClose={onClose}
    >
      <div className="k-stack">
        <p>{t('system.changes.intro')}</p>
        <TextField
          label={t('system.changes.name')}
          value={node}
          isReadOnly
          description={t('system.changes.nameFixed')}
        />
        <GroupBox label={t('system.changes.memberOf')}>
          <div className="k-stack">
            <RadioGroup
              label={t('system.changes.memberOf')}
              labelPlacement="hidden"
              value={isDomain ? 'domain' : 'workgroup'}
              onChange={(id) => change({ isDomain: id === 'domain' })}
              options={[
                { id: 'domain', label: t('system.changes.domain') },
                { id: 'workgroup', label: t('system.changes.workgroup') },
              ]}
            />
            {isDomain ? (
              <TextField label={t('system.changes.domainName')} {...bind('name')} maxLength={255} />
            ) : (
              <TextField label={t('system.changes.workgroupName')} value={DEFAULT_WORKGROUP} isReadOnly />
            )}
          </div>
        </GroupBox>
      </div>
    </CommandDialog>
  );
}
