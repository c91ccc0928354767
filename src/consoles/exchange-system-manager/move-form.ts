import type { CommandOf, ReasonCode, World } from '#domain';
import { listExchangeVirtualServers, storesOf } from '#domain/selectors';
import type { WizardSpec, WizardState } from '../shared/wizard-machine.ts';
import type { TreeLocation } from './tree-location.ts';

/** The Exchange Task Wizard's pages, in order. */
export const mailboxMovePageIds = ['welcome', 'task', 'target', 'corrupt', 'schedule', 'completing'] as const;

export type MailboxMovePageId = (typeof mailboxMovePageIds)[number];

/** The input fields for a mailbox move. */
export interface MailboxMoveForm {
  readonly node: string;
  readonly place: TreeLocation;
  /** The IDs of the selected mailboxes, from `listDepartments`. */
  readonly mailboxIds: readonly string[];
  readonly toServer: string;
  readonly toStorageGroup: string;
  readonly toStore: string;
  readonly skipsCorrupt: boolean;
  readonly skipCorrupt: number;
  readonly isLater: boolean;
  readonly beginsAt: string;
  readonly isLimited: boolean;
  readonly endsAt: string;
}

/** A possible destination store for a mailbox move. */
export interface MoveTarget {
  readonly id: string;
  readonly storageGroup: string;
  readonly store: string;
}

/** Lists a server's mailbox stores, excluding the source store. */
export function listMoveTargets(world: World, server: string, from: TreeLocation): readonly MoveTarget[] {
  const evs = listExchangeVirtualServers(world).find(({ name }) => name === server);
  if (evs === undefined) return [];
  return storesOf(evs)
    .filter(({ store }) => store.storeKind === 'mailbox')
    .map(({ group, store }) => ({
      id: `${group.name}|${store.name}`,
      storageGroup: group.name,
      store: store.name,
    }))
    .filter(
      ({ storageGroup, store }) =>
        server !== from.server || storageGroup !== from.storageGroup || store !== from.store,
    );
}

/** Returns the initial wizard state, whose destination is the first other server that has a store. */
export function initialMoveWizardState(
  world: World,
  node: string,
  place: TreeLocation,
): WizardState<MailboxMoveForm, MailboxMovePageId> {
  const servers = listExchangeVirtualServers(world).map(({ name }) => name);
  const others = [...servers.filter((name) => name !== place.server), place.server];
  const toServer = others.find((name) => listMoveTargets(world, name, place).length > 0) ?? place.server;
  const [target] = listMoveTargets(world, toServer, place);
  const fields: MailboxMoveForm = {
    node,
    place,
    mailboxIds: [],
    toServer,
    toStorageGroup: target?.storageGroup ?? '',
    toStore: target?.store ?? '',
    skipsCorrupt: false,
    skipCorrupt: 3,
    isLater: false,
    beginsAt: '22:00',
    isLimited: false,
    endsAt: '06:00',
  };
  return { page: 'welcome', fields };
}

export function buildMoveMailboxesCommand(form: MailboxMoveForm): CommandOf<'moveMailboxes'> {
  const { server, storageGroup, store } = form.place;
  return {
    type: 'moveMailboxes',
    node: form.node,
    server,
    storageGroup,
    store,
    toServer: form.toServer,
    toStorageGroup: form.toStorageGroup,
    toStore: form.toStore,
    mailboxes: form.mailboxIds.length,
    skipCorrupt: form.skipsCorrupt ? form.skipCorrupt : 0,
    ...(form.isLater ? { beginsAt: form.beginsAt.trim() } : {}),
    ...(form.isLimited ? { endsAt: form.endsAt.trim() } : {}),
  };
}

const taskCodes: readonly ReasonCode[] = [
  'mailboxes.none',
  'mailboxes.tooMany',
  'mailboxes.alreadyMoving',
  'exchange.noSystemManager',
];

/** Defines the Exchange Task Wizard, which submits `moveMailboxes`. */
export const mailboxMoveWizardSpec: WizardSpec<MailboxMoveForm, MailboxMovePageId> = {
  getPages: () => mailboxMovePageIds,
  buildCommand: buildMoveMailboxesCommand,
  findErrorPage: (reason) => {
    if (taskCodes.includes(reason)) return 'task';
    return reason === 'time.invalid' ? 'schedule' : 'target';
  },
  findMissingInput: (page, { toStore, toServer }) =>
    page === 'target' && toStore === ''
      ? { reason: 'store.unknown', params: { server: toServer, store: '' } }
      : null,
};
