import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { accounts } from '#domain/selectors';
import { type MenuEntry, type MenuItem, MessageBox } from '#ui';
import { reasonText } from '../shared/reason-text.ts';
import type { Commands } from '../shared/use-commands.tsx';
import { AccountProperties } from './account-properties.tsx';
import { ResetPassword } from './reset-password.tsx';

/** An action on a user account. Each opens its own dialog. */
export type AccountDeed = 'resetPassword' | 'delete' | 'properties';

/** A menu builder, a function that starts an action, and the currently open dialog. */
export interface AccountDeeds {
  readonly entriesFor: (account: string | null) => readonly MenuEntry[];
  readonly begin: (action: AccountDeed, account: string) => void;
  readonly dialog: ReactNode;
}

/** Provides the Reset Password, Delete and Properties commands for user accounts. */
export function useAccountDeeds(world: World, commands: Commands): AccountDeeds {
  const { t } = useTranslation('consoles-windows');
  const [open, setOpen] = useState<{ readonly action: AccountDeed; readonly id: string } | null>(null);
  const account = accounts(world).find((each) => each.id === open?.id);
  const close = () => setOpen(null);
  const begin = (action: AccountDeed, id: string) => setOpen({ action, id });
  const entriesFor = (id: string | null): readonly MenuEntry[] => {
    const meant = accounts(world).find((each) => each.id === id);
    const refusalOf = (action: AccountDeed) =>
      meant === undefined
        ? t('users.menu.onlyAccounts')
        : reasonText(
            commands.query(
              action === 'delete'
                ? { type: 'deleteUser', name: meant.name }
                : { type: 'setUserProperties', name: meant.name },
            ),
          );
    const item = (action: AccountDeed, label: string): MenuItem => ({
      id: action,
      label,
      isDisabled: refusalOf(action) !== '',
      reason: refusalOf(action),
      onAction: () => meant !== undefined && begin(action, meant.id),
    });
    return [
      item('resetPassword', t('users.menu.resetPassword')),
      { ...item('delete', t('users.menu.delete')), shortcut: t('users.menu.deleteKey') },
      { id: 'deeds', kind: 'separator' },
      { ...item('properties', t('users.menu.properties')), isDefault: true },
    ];
  };
  const dialogs: Readonly<Record<AccountDeed, () => ReactNode>> = {
    resetPassword: () => account && <ResetPassword account={account} commands={commands} onClose={close} />,
    properties: () =>
      account && (
        <AccountProperties
          account={account}
          domain={world.directory.domain}
          commands={commands}
          onClose={close}
        />
      ),
    delete: () =>
      account && (
        <MessageBox
          kind="warning"
          title={t('users.title')}
          buttons={['yes', 'no']}
          defaultButton="no"
          onAnswer={(answer) => {
            close();
            if (answer === 'yes') commands.submit({ type: 'deleteUser', name: account.name });
          }}
        >
          {t('users.deleteQuestion', { name: account.displayName || account.name })}
        </MessageBox>
      ),
  };
  return { entriesFor, begin, dialog: open === null ? null : dialogs[open.action]() };
}
