import { beforeAll, describe, expect, it } from 'vitest';
import type { Command, World } from '#domain';
import {
  findEvsByName,
  findStoreByName,
  listWindowsEvents,
  RECOVERY_GROUP_NAME,
  rows,
  storesOf,
} from '#domain/selectors';
import { initI18n, loadTranslations, t } from '#i18n';
import { hours } from '#kernel';
import { getInitialWorld, type Session } from '#session';
import { findLastFullBackupTime } from '../../../../src/consoles/exchange-system-manager/backup-times.ts';
import { getMailboxSizes } from '../../../../src/consoles/exchange-system-manager/mailbox-sizes.ts';
import { createManagerFormatters } from '../../../../src/consoles/exchange-system-manager/manager-labels.ts';
import {
  buildManagerMenu,
  type ManagerMenuContext,
} from '../../../../src/consoles/exchange-system-manager/manager-menu.ts';
import {
  buildOrganizationTree,
  findNearestLocation,
} from '../../../../src/consoles/exchange-system-manager/manager-tree.ts';
import {
  buildCreateRecoveryGroupCommand,
  findLatestMerge,
} from '../../../../src/consoles/exchange-system-manager/recovery-forms.ts';
import {
  createTreeLocation,
  type TreeLocation,
} from '../../../../src/consoles/exchange-system-manager/tree-location.ts';
import { getBuiltInLevel } from '../../../levels/support.ts';
import { DatabaseLab, mailboxStore } from '../../../support/database-lab.ts';
import {
  lostDatabaseSession,
  recoveredStore,
  restoredToRecoveryGroupSession,
  smallStore,
  submitAndWait,
} from '../../../support/screens/recovery-sessions.ts';

const translate = ((key: string, values?: object) =>
  t(`consoles-esm:${key}` as never, values as never)) as unknown as ManagerMenuContext['t'];

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

type StoreNames = { readonly server: string; readonly storageGroup: string; readonly store: string };

function locate(world: World, { server, storageGroup, store }: StoreNames) {
  const evs = findEvsByName(world, server);
  const placed = evs && findStoreByName(evs, storageGroup, store);
  if (evs === undefined || placed === undefined) throw new Error(`There is no ${store}.`);
  return [world, evs, placed] as const;
}

/** Builds a menu, and records the dialogs that it opens and the results of the commands that it submits. */
function openMenu(lab: DatabaseLab, place: TreeLocation) {
  const results: string[] = [];
  const submit = (command: Command) => {
    const result = lab.attempt(command);
    results.push(result.ok ? 'ok' : result.reason);
    return result;
  };
  const query = (command: Command) => new DatabaseLab(lab.world).attempt(command);
  const items = buildManagerMenu({
    place,
    world: lab.world,
    node: rows(lab.world, 'node').find(({ exchange }) => exchange !== null)?.name ?? '',
    commands: { query, submit, submitAndWarn: submit },
    t: translate,
    open: ({ kind }) => results.push(kind),
  }).flatMap((entry) => ('label' in entry ? [entry] : []));
  return { items, results, states: items.map(({ label, isDisabled }) => [label, isDisabled === true]) };
}

const labOf = (session: Session) => new DatabaseLab(session.frame().world);
const treeOf = (world: World) => buildOrganizationTree(world, false, createManagerFormatters(translate));
const merge: Command = { type: 'recoverMailboxData', node: 'NODE2', server: 'EVS2', store: smallStore.store };

describe('a store that cannot be mounted', () => {
  it.each([
    ['storeDamaged', 'store.damaged'],
    ['logMissing', 'database.logMissing'],
    ['logDriveFull', 'store.logDriveFull'],
    ['dataDriveFull', 'database.driveFull'],
  ] as const)('hides the cause of %s until you try to mount it', (fault, reason) => {
    const lab = new DatabaseLab().run({ type: 'injectFault', fault, target: { kind: 'evs', evs: 'EVS1' } });
    const server = treeOf(lab.world)[0]?.children?.[0]?.children?.[0];
    expect(server?.children?.[1]?.children?.[0]?.stateText).toBe('Dismounted');
    const { items, results } = openMenu(lab, createTreeLocation('store', mailboxStore));
    expect(items[0]).toMatchObject({ label: 'Mount Store', isDisabled: false, reason: '' });
    items[0]?.onAction?.();
    expect(results).toEqual([reason]);
  });

  it('asks before creating an empty database', () => {
    const { items, results } = openMenu(
      labOf(lostDatabaseSession()),
      createTreeLocation('store', smallStore),
    );
    items[0]?.onAction?.();
    expect(results).toEqual(['mountEmpty']);
  });
});

describe('the recovery storage group', () => {
  it('defaults to the database drive, or to the emptiest drive if a copy does not fit there', () => {
    const lab = new DatabaseLab();
    const suggest = () => buildCreateRecoveryGroupCommand(lab.world, lab.evs, 'A');
    expect(suggest().systemPath).toBe('E:\\Exchsrvr\\Recovery Storage Group');
    lab.run({ type: 'injectFault', fault: 'dataDriveFull', target: { kind: 'evs', evs: 'EVS1' } });
    expect(suggest().systemPath[0]).toBe(lab.evs.storageGroups[0]?.logPath[0]);
    expect(lab.attempt(suggest()).ok).toBe(true);
  });

  it('offers only the commands that apply', () => {
    const lab = labOf(restoredToRecoveryGroupSession());
    const menuOf = (kind: TreeLocation['kind']) => openMenu(lab, createTreeLocation(kind, recoveredStore));
    expect(menuOf('server').items[0]?.children?.[1]).toMatchObject({ isDisabled: true });
    expect(menuOf('storageGroup').states).toEqual([
      ['Add Database to Recover...', false],
      ['Delete', true],
      ['Properties', false],
    ]);
    expect(menuOf('store').states).toEqual([
      ['Mount Store', true],
      ['Dismount Store', false],
      ['Recover Mailbox Data...', false],
      ['Delete', true],
      ['Properties', false],
    ]);
    lab.run({ type: 'dismountStore', ...smallStore });
    expect(menuOf('mailboxes').states).toEqual([['Recover Mailbox Data...', true]]);
  });

  it('disables Recover Mailbox Data without Service Pack 1 and explains why (Y-26)', () => {
    const lab = new DatabaseLab(getInitialWorld(getBuiltInLevel('17-two-at-work'), 7));
    lab.run(buildCreateRecoveryGroupCommand(lab.world, lab.evs, 'NODE1'));
    lab.run({ type: 'addToRecovery', ...mailboxStore, node: 'NODE1' });
    const place = createTreeLocation('mailboxes', { ...mailboxStore, storageGroup: RECOVERY_GROUP_NAME });
    expect(openMenu(lab, place).items).toMatchObject([
      {
        label: 'Recover Mailbox Data...',
        isDisabled: true,
        reason: expect.stringContaining('Service Pack 1'),
      },
    ]);
  });

  it('forgets a merge and the selection when its store is deleted', () => {
    const session = submitAndWait(restoredToRecoveryGroupSession(), merge);
    const place = createTreeLocation('mailboxes', recoveredStore);
    expect(findLatestMerge(session.frame().world, place)?.state).toBe('done');
    submitAndWait(
      session,
      { type: 'dismountStore', ...recoveredStore },
      { type: 'deleteStore', ...recoveredStore },
    );
    expect(findNearestLocation(treeOf(session.frame().world), place)).toEqual(
      createTreeLocation('storageGroup', { server: 'EVS2', storageGroup: RECOVERY_GROUP_NAME }),
    );
    submitAndWait(session, { type: 'addToRecovery', ...smallStore });
    expect(findLatestMerge(session.frame().world, place)).toBeUndefined();
  });
});

describe('mailbox sizes', () => {
  const sizesOf = (session: Session, names: StoreNames) =>
    getMailboxSizes(...locate(session.frame().world, names));

  it('are unavailable while the store is dismounted', () => {
    expect(sizesOf(lostDatabaseSession(), smallStore)).toEqual({ count: 60, sizes: null });
  });

  it('are small after dial tone and return to normal after a merge', () => {
    const session = restoredToRecoveryGroupSession();
    expect(sizesOf(session, smallStore).sizes).toMatchObject({ totalMb: 8, isEmpty: true });
    expect(sizesOf(session, recoveredStore)).toMatchObject({ count: 60, sizes: { totalMb: 2047 } });
    const { sizes } = sizesOf(submitAndWait(session, merge), smallStore);
    expect(sizes?.isEmpty).toBe(false);
    expect(sizes?.totalMb).toBeGreaterThan(2047);
  });
});

describe('the time of the last full backup', () => {
  it('is set by a normal backup but not by a copy (D-22)', () => {
    const backUp = { type: 'backUpStores', node: 'A', server: 'EVS1' } as const;
    const lab = new DatabaseLab().run({ ...backUp, backupType: 'copy' });
    expect(findLastFullBackupTime(...locate(lab.world, mailboxStore))).toBeNull();
    lab.run({ ...backUp, backupType: 'normal' });
    expect(findLastFullBackupTime(...locate(lab.world, mailboxStore))).toBe(lab.world.now);
  });

  it('matches the routine backups in the event log, except for a new store', () => {
    const lab = new DatabaseLab(getInitialWorld(getBuiltInLevel('26-another-colleague'), 1));
    const [first] = storesOf(lab.evs);
    const old = { server: 'EVS1', storageGroup: first?.group.name ?? '', store: first?.store.name ?? '' };
    const time = findLastFullBackupTime(...locate(lab.world, old));
    const logged = rows(lab.world, 'node').flatMap(({ name }) => listWindowsEvents(lab.world, name));
    expect(logged.filter(({ eventId }) => eventId === 213).map(({ at }) => at)).toContain(time);
    expect(time).toBeGreaterThan(-hours(24));
    const added = { ...old, store: 'Sales' };
    lab.run({
      type: 'createMailboxStore',
      node: 'NODE1',
      ...added,
      database: `${lab.evs.dataDirectory}\\Sales.edb`,
    });
    expect(findLastFullBackupTime(...locate(lab.world, added))).toBeNull();
  });
});
