import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Account, CommandOf } from '#domain';
import { CheckBox, MessageBox, PasswordField } from '#ui';
import { OkCancelDialog } from '../shared/ok-cancel-dialog.tsx';
import type { CommandRunner } from '../shared/use-commands.tsx';

export interface ResetPasswordDialogProps {
  readonly account: Account;
  readonly commands: CommandRunner;
  readonly onClose: () => void;
}

/** Resets an account's password. Only Active Directory is updated, not the services that use it (F-25). */
export function ResetPasswordDialog({ account, commands, onClose }: ResetPasswordDialogProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const [password, setPassword] = useState('');
  const [confirmation, setConfirmation] = useState('');
  const [mustChangePassword, setMustChange] = useState(account.mustChangePassword);
  const [isMismatch, setMismatch] = useState(false);
  const command: CommandOf<'resetPassword'> = {
    type: 'resetPassword',
    name: account.name,
    password,
    mustChangePassword,
  };
  const send = () => {
    if (password !== confirmation) setMismatch(true);
    else if (commands.submit(command).ok) onClose();
  };
  const title = t('users.reset.title');
  return (
    <>
      <OkCancelDialog title={title} onOk={send} onCancel={onClose}>
        <p>{t('users.reset.of', { name: account.displayName || account.name })}</p>
        <PasswordField
          label={t('users.reset.password')}
          value={password}
          onChange={setPassword}
          shouldFocus
        />
        <PasswordField label={t('users.wizard.confirm')} value={confirmation} onChange={setConfirmation} />
        <CheckBox isChecked={mustChangePassword} onChange={setMustChange}>
          {t('users.wizard.mustChange')}
        </CheckBox>
        <p>{t('users.reset.services')}</p>
      </OkCancelDialog>
      {isMismatch ? (
        <MessageBox kind="warning" title={title} onAnswer={() => setMismatch(false)}>
          {t('users.problem.passwordsDiffer')}
        </MessageBox>
      ) : null}
    </>
  );
}
