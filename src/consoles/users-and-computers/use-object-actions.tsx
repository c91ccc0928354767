import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { exchangeGroups, findComputerObject } from '#domain/selectors';
import type { MenuEntry, MenuItem } from '#ui';
import { useRetainedState } from '#ui';
import { ConfirmationBox } from '../shared/confirmation-box.tsx';
import { getRejectionMessage } from '../shared/reason-text.ts';
import type { CommandRunner } from '../shared/use-commands.tsx';
import { ComputerProperties } from './computer-dialogs.tsx';
import type { DirectoryObject } from './directory-tree.ts';
import { ExchangeGroupProperties } from './exchange-group-properties.tsx';
import { useAccountActions } from './use-account-actions.tsx';

type ComputerAction = 'disable' | 'enable' | 'reset' | 'delete';

/** The commands for the objects in a container. */
export interface ObjectActions {
  readonly entriesFor: (object: DirectoryObject | undefined) => readonly MenuEntry[];
  /** Runs a menu command, as a double-click or the Delete key does. It does nothing if the object lacks it. */
  readonly run: (id: 'properties' | 'delete', object: DirectoryObject | undefined) => void;
  readonly dialog: ReactNode;
}

interface OpenDialog {
  readonly action: Exclude<ComputerAction, 'enable'> | 'properties';
  readonly name: string;
}

const findExchangeGroup = (name: string) => exchangeGroups.find((group) => group === name);

/** Provides the menu items and dialogs for user accounts, computer objects and the Exchange groups. */
export function useObjectActions(world: World, commands: CommandRunner): ObjectActions {
  const { t } = useTranslation('consoles-windows');
  const accounts = useAccountActions(world, commands);
  const [open, setOpen] = useRetainedState<OpenDialog | null>('object.open', null);
  const properties = (name: string): MenuItem => ({
    id: 'properties',
    label: t('users.menu.properties'),
    isDefault: true,
    onAction: () => setOpen({ action: 'properties', name }),
  });
  const computerItem = (name: string, action: ComputerAction): MenuItem => {
    const command = { type: 'changeComputerObject', name, action } as const;
    const reason = getRejectionMessage(commands.query(command));
    return {
      id: action,
      label: t(`users.menu.${action}`),
      isDisabled: reason !== '',
      reason,
      onAction: () => (action === 'enable' ? commands.submit(command) : setOpen({ action, name })),
    };
  };
  const computerEntries = ({ name, isDisabled }: DirectoryObject): readonly MenuEntry[] => [
    computerItem(name, isDisabled === true ? 'enable' : 'disable'),
    computerItem(name, 'reset'),
    { ...computerItem(name, 'delete'), shortcut: t('users.menu.deleteKey') },
    { id: 'line-properties', kind: 'separator' },
    {
      ...properties(name),
      isDisabled: findComputerObject(world, name) === undefined,
      reason: computerItem(name, 'reset').reason ?? '',
    },
  ];
  const entriesFor: ObjectActions['entriesFor'] = (object) => {
    if (object?.objectType === 'computer') return computerEntries(object);
    if (object?.account === null && findExchangeGroup(object.name)) return [properties(object.name)];
    return accounts.entriesFor(object?.account ?? null);
  };
  const run: ObjectActions['run'] = (id, object) => {
    if (object?.account != null) return accounts.begin(id, object.account);
    const entry = entriesFor(object).find((one) => one.id === id);
    if (entry !== undefined && 'onAction' in entry && entry.isDisabled !== true) entry.onAction?.();
  };
  const dialog =
    open === null ? (
      accounts.dialog
    ) : (
      <ObjectDialog {...open} world={world} commands={commands} onClose={() => setOpen(null)} />
    );
  return { entriesFor, run, dialog };
}

interface ObjectDialogProps extends OpenDialog {
  readonly world: World;
  readonly commands: CommandRunner;
  readonly onClose: () => void;
}

function ObjectDialog({ action, name, ...dialog }: ObjectDialogProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  if (action === 'properties') {
    const group = findExchangeGroup(name);
    if (group !== undefined) return <ExchangeGroupProperties {...dialog} group={group} />;
    const object = findComputerObject(dialog.world, name);
    return object && <ComputerProperties {...dialog} object={object} />;
  }
  return (
    <ConfirmationBox
      title={t('users.title')}
      onConfirm={() => dialog.commands.submit({ type: 'changeComputerObject', name, action })}
      onClose={dialog.onClose}
    >
      {t(`users.computer.confirm.${action}`, { name })}
    </ConfirmationBox>
  );
}
