import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command } from '#domain';
import { findNodeByName } from '#domain/selectors';
import type { Session } from '#session';
import { Button, Dialog, MessageBox, type Option, PasswordField, Select, TextField } from '#ui';
import { CommandDialog, type ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { useDraft } from '../shared/draft.ts';
import { translateReason } from '../shared/reason-text.ts';
import { useCommands } from '../shared/use-commands.tsx';
import { useWorldValue } from '../shared/use-world.ts';
import { getAdministratorPassword, initialLogonForm, type LogonScope, logonCommand } from './logon-form.ts';

export interface LogonDialogProps {
  readonly session: Session;
  readonly node: string;
  readonly onClose: () => void;
  readonly onShutDown: () => void;
}

type Step = 'form' | 'mustChange' | 'change';

/** The Log On to Windows dialog. It prompts for a new password if the account requires a change (L-47). */
export function LogonDialog({ session, node, onClose, onShutDown }: LogonDialogProps): ReactNode {
  const { t } = useTranslation(['consoles-cluadmin', 'ui']);
  const commands = useCommands(session);
  const { fields, change, bind } = useDraft(() => initialLogonForm(session.frame().world, node));
  const [step, setStep] = useState<Step>('form');
  const netbiosName = useWorldValue(session, (world) => world.directory.netbiosName);
  const isInDomain = useWorldValue(session, (world) => findNodeByName(world, node)?.domain !== null);
  const password = useWorldValue(session, (world) => getAdministratorPassword(world, node));
  const logOnTargets: readonly Option<LogonScope>[] = [
    ...(isInDomain ? [{ id: 'domain', label: netbiosName } as const] : []),
    { id: 'computer', label: t('desktop.logon.thisComputer', { node }) },
  ];
  const user = fields.user.trim();
  const send = () => {
    const command = logonCommand(node, fields);
    const result = commands.query(command);
    if (!result.ok && result.reason === 'logon.mustChangePassword') setStep('mustChange');
    else if (!commands.submit(command).ok) change({ password: '' });
  };
  return (
    <>
      <Dialog
        title={t('desktop.logon.title')}
        width={27}
        onClose={onClose}
        onSubmit={send}
        buttons={
          <>
            <Button type="submit" isDefault>
              {t('ui:button.ok')}
            </Button>
            <Button onPress={onClose}>{t('ui:button.cancel')}</Button>
            <Button onPress={onShutDown}>{t('desktop.shutDown.menu')}</Button>
          </>
        }
      >
        <div className="k-stack">
          <TextField label={t('desktop.logon.user')} labelPlacement="side" {...bind('user')} />
          <PasswordField
            label={t('desktop.logon.password')}
            labelPlacement="side"
            {...bind('password')}
            shouldFocus
          />
          <Select
            label={t('desktop.logon.logOnTo')}
            labelPlacement="side"
            {...bind('logOnTo')}
            options={logOnTargets}
          />
          <p className="kvm-logon-note">{t('desktop.logon.note', { password })}</p>
        </div>
      </Dialog>
      {step === 'mustChange' ? (
        <MessageBox kind="warning" title={t('desktop.logon.message')} onAnswer={() => setStep('change')}>
          {translateReason({ reason: 'logon.mustChangePassword', params: { account: user } })}
        </MessageBox>
      ) : null}
      {step === 'change' ? (
        <ChangePassword
          user={user}
          buildCommand={(next) => logonCommand(node, fields, next)}
          commands={commands}
          onClose={() => setStep('form')}
        />
      ) : null}
    </>
  );
}

interface ChangePasswordProps extends ConsoleDialogProps {
  readonly user: string;
  readonly buildCommand: (password: string) => Command;
}

function ChangePassword({ user, buildCommand, commands, onClose }: ChangePasswordProps): ReactNode {
  const { t } = useTranslation(['consoles-cluadmin', 'consoles-windows']);
  const { fields, bind } = useDraft({ password: '', confirmation: '' });
  return (
    <CommandDialog
      title={t('desktop.logon.changeTitle')}
      validation="onSubmit"
      problemOnSubmit={
        fields.password === fields.confirmation ? '' : t('consoles-windows:users.problem.passwordsDiffer')
      }
      commands={commands}
      changes={[buildCommand(fields.password)]}
      onClose={onClose}
    >
      <p>{t('desktop.logon.changeOf', { user })}</p>
      <PasswordField label={t('consoles-windows:users.reset.password')} {...bind('password')} shouldFocus />
      <PasswordField label={t('consoles-windows:users.wizard.confirm')} {...bind('confirmation')} />
    </CommandDialog>
  );
}
