import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Account, World } from '#domain';
import { listDomainAccounts } from '#domain/selectors';
import type { MenuEntry, MenuItem } from '#ui';
import { useRetainedState } from '#ui';
import { ConfirmationBox } from '../shared/confirmation-box.tsx';
import { getRejectionMessage } from '../shared/reason-text.ts';
import type { CommandRunner } from '../shared/use-commands.tsx';
import { AccountProperties } from './account-properties.tsx';
import { ResetPasswordDialog } from './reset-password.tsx';

/** An action on a user account. Each opens its own dialog. */
export type AccountAction = 'resetPassword' | 'delete' | 'properties';

/** A menu builder, a function that starts an action, and the currently open dialog. */
export interface AccountActions {
  readonly entriesFor: (account: string | null) => readonly MenuEntry[];
  readonly begin: (action: AccountAction, account: string) => void;
  readonly dialog: ReactNode;
}

/** Provides the menu items for user accounts, and their dialogs. */
export function useAccountActions(world: World, commands: CommandRunner): AccountActions {
  const { t } = useTranslation('consoles-windows');
  const [open, setOpen] = useRetainedState<{ readonly action: AccountAction; readonly id: string } | null>(
    'account.open',
    null,
  );
  const account = listDomainAccounts(world).find((each) => each.id === open?.id);
  const close = () => setOpen(null);
  const begin = (action: AccountAction, id: string) => setOpen({ action, id });
  const toggleItem = useToggleItem(commands);
  const entriesFor = (id: string | null): readonly MenuEntry[] => {
    const target = listDomainAccounts(world).find((each) => each.id === id);
    const getDisabledReason = (action: AccountAction) =>
      target === undefined
        ? t('users.menu.onlyAccounts')
        : getRejectionMessage(
            commands.query(
              action === 'delete'
                ? { type: 'deleteUser', name: target.name }
                : { type: 'setUserProperties', name: target.name },
            ),
          );
    const item = (action: AccountAction, label: string): MenuItem => ({
      id: action,
      label,
      isDisabled: getDisabledReason(action) !== '',
      reason: getDisabledReason(action),
      onAction: () => target !== undefined && begin(action, target.id),
    });
    return [
      toggleItem(target),
      item('resetPassword', t('users.menu.resetPassword')),
      { ...item('delete', t('users.menu.delete')), shortcut: t('users.menu.deleteKey') },
      { id: 'deeds', kind: 'separator' },
      { ...item('properties', t('users.menu.properties')), isDefault: true },
    ];
  };
  const dialogs: Readonly<Record<AccountAction, () => ReactNode>> = {
    resetPassword: () =>
      account && <ResetPasswordDialog account={account} commands={commands} onClose={close} />,
    properties: () =>
      account && <AccountProperties account={account} world={world} commands={commands} onClose={close} />,
    delete: () =>
      account && (
        <ConfirmationBox
          title={t('users.title')}
          onConfirm={() => commands.submit({ type: 'deleteUser', name: account.name })}
          onClose={close}
        >
          {t('users.deleteQuestion', { name: account.displayName || account.name })}
        </ConfirmationBox>
      ),
  };
  return { entriesFor, begin, dialog: open === null ? null : dialogs[open.action]() };
}

/** Returns a builder for the Disable Account or Enable Account menu item (O-26). */
function useToggleItem(commands: CommandRunner): (account: Account | undefined) => MenuItem {
  const { t } = useTranslation('consoles-windows');
  return (account) => {
    const disabled = account?.disabled !== true;
    const command = { type: 'setUserProperties', name: account?.name ?? '', disabled } as const;
    const reason =
      account === undefined ? t('users.menu.onlyAccounts') : getRejectionMessage(commands.query(command));
    return {
      id: 'toggle',
      label: t(disabled ? 'users.menu.disable' : 'users.menu.enable'),
      isDisabled: reason !== '',
      reason,
      onAction: () => commands.submit(command),
    };
  };
}
