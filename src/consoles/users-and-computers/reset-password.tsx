import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Account } from '#domain';
import { CheckBox, PasswordField } from '#ui';
import { CommandDialog, type ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { useDraft } from '../shared/draft.ts';

export interface ResetPasswordDialogProps extends ConsoleDialogProps {
  readonly account: Account;
}

/** Resets an account's password. Only Active Directory is updated, not the services that use it (F-25). */
export function ResetPasswordDialog({ account, commands, onClose }: ResetPasswordDialogProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const { fields, bind, bindCheckBox } = useDraft({
    password: '',
    confirmation: '',
    mustChangePassword: account.mustChangePassword,
  });
  const { password, confirmation, mustChangePassword } = fields;
  return (
    <CommandDialog
      title={t('users.reset.title')}
      validation="onSubmit"
      problemOnSubmit={password === confirmation ? '' : t('users.problem.passwordsDiffer')}
      commands={commands}
      changes={[{ type: 'resetPassword', name: account.name, password, mustChangePassword }]}
      onClose={onClose}
    >
      <p>{t('users.reset.of', { name: account.displayName || account.name })}</p>
      <PasswordField label={t('users.reset.password')} {...bind('password')} shouldFocus />
      <PasswordField label={t('users.wizard.confirm')} {...bind('confirmation')} />
      <CheckBox {...bindCheckBox('mustChangePassword')}>{t('users.wizard.mustChange')}</CheckBox>
      <p>{t('users.reset.services')}</p>
    </CommandDialog>
  );
}
