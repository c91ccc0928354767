import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import type { MenuItem } from '#ui';
import { useRetainedState } from '#ui';
import type { CommandRunner } from '../shared/use-commands.tsx';
import { ComputersContainerProperties, NewComputerDialog } from './computer-dialogs.tsx';
import type { DirectoryLocation } from './directory-tree.ts';
import { ExchangeDelegationWizard } from './exchange-delegation-wizard.tsx';
import { UserWizard } from './user-wizard.tsx';

const dialogs = {
  user: UserWizard,
  computer: NewComputerDialog,
  delegate: ExchangeDelegationWizard,
  properties: ComputersContainerProperties,
} as const;

/** The commands for the domain and its containers. */
export interface ContainerActions {
  /** Builds the Action menu's first items, which are present for every tree item. */
  readonly menuEntriesFor: (place: DirectoryLocation) => readonly MenuItem[];
  readonly contextEntriesFor: (place: DirectoryLocation) => readonly MenuItem[];
  readonly properties: MenuItem;
  /** The open dialog, or null. */
  readonly dialog: ReactNode;
}

/** Provides the New and Delegate menu items, the Computers container's properties, and their dialogs. */
export function useContainerActions(world: World, commands: CommandRunner): ContainerActions {
  const { t } = useTranslation('consoles-windows');
  const [open, setOpen] = useRetainedState<keyof typeof dialogs | null>('container.open', null);
  const item = (id: keyof typeof dialogs): MenuItem => ({
    id,
    label: t(`users.menu.${id}`),
    onAction: () => setOpen(id),
  });
  const create = (place: DirectoryLocation): MenuItem => ({
    id: 'new',
    label: t('users.menu.new'),
    isDisabled: place !== 'users' && place !== 'computers',
    reason: t('users.menu.onlyUsers'),
    children: [item(place === 'computers' ? 'computer' : 'user')],
  });
  const delegate: MenuItem = {
    ...item('delegate'),
    isDisabled: !world.directory.forestPrepared,
    reason: t('users.menu.notPrepared'),
  };
  const properties = item('properties');
  const contextEntries: Partial<Record<DirectoryLocation, readonly MenuItem[]>> = {
    domain: [delegate],
    users: [create('users')],
    computers: [create('computers'), properties],
  };
  const OpenDialog = open === null ? null : dialogs[open];
  return {
    menuEntriesFor: (place) => [create(place), delegate],
    contextEntriesFor: (place) => contextEntries[place] ?? [],
    properties,
    dialog: OpenDialog && <OpenDialog world={world} commands={commands} onClose={() => setOpen(null)} />,
  };
}
