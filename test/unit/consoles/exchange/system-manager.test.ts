import { beforeAll, describe, expect, it } from 'vitest';
import type { Command, World } from '#domain';
import { findEvsByName } from '#domain/selectors';
import { initI18n, loadTranslations, t } from '#i18n';
import { addDelay, hours } from '#kernel';
import { createSession, type Session } from '#session';
import { listDepartments } from '../../../../src/consoles/exchange-system-manager/mailbox-list.ts';
import {
  createManagerFormatters,
  type ManagerFormatters,
} from '../../../../src/consoles/exchange-system-manager/manager-labels.ts';
import {
  buildManagerRows,
  getDetailColumnKind,
} from '../../../../src/consoles/exchange-system-manager/manager-list.ts';
import {
  buildManagerMenu,
  type ManagerDialogRequest,
} from '../../../../src/consoles/exchange-system-manager/manager-menu.ts';
import {
  buildOrganizationTree,
  getInitiallyExpandedIds,
} from '../../../../src/consoles/exchange-system-manager/manager-tree.ts';
import {
  buildMoveMailboxesCommand,
  initialMoveWizardState,
  listMoveTargets,
  type MailboxMovePageId,
  mailboxMoveWizardSpec,
} from '../../../../src/consoles/exchange-system-manager/move-form.ts';
import {
  buildCreateMailboxStoreCommand,
  buildCreateStorageGroupCommand,
  getStreamingFilePath,
} from '../../../../src/consoles/exchange-system-manager/store-forms.ts';
import {
  createTreeLocation,
  parseTreeNodeId,
  toTreeNodeId,
} from '../../../../src/consoles/exchange-system-manager/tree-location.ts';
import { installedConsoles } from '../../../../src/consoles/shared/installed-consoles.ts';
import { validateWizardPage } from '../../../../src/consoles/shared/wizard-machine.ts';
import { getBuiltInLevel } from '../../../levels/support.ts';
import { createClusterRun } from '../../../support/build-cluster.ts';

let baseSession: Session | null = null;

/** Returns level 12 in its starting state: EVS1 has 320 mailboxes and EVS2 has 60. */
function forkBaseSession(): Session {
  if (baseSession === null) {
    const level = getBuiltInLevel('12-room-for-everyone');
    baseSession = createSession({ level, seed: 7 });
  }
  return baseSession.fork(baseSession.frame().world.now);
}

type TranslateFunction = Parameters<typeof createManagerFormatters>[0];
const translate = ((key: string, values?: object) =>
  t(`consoles-esm:${key}` as never, values as never)) as unknown as TranslateFunction;
let texts: ManagerFormatters;

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
  texts = createManagerFormatters(translate);
});

const node = 'NODE2';
const group = (server: string) => ({ server, storageGroup: 'First Storage Group' });
const store = (server: string) => ({ ...group(server), store: `Mailbox Store (${server})` });
const evsOf = (world: World, name: string) => {
  const evs = findEvsByName(world, name);
  if (evs === undefined) throw new Error(`There is no ${name}.`);
  return evs;
};

interface Branch extends ReadonlyArray<string | Branch> {}
const outline = (nodes: ReturnType<typeof buildOrganizationTree>): readonly Branch[] =>
  nodes.map(({ label, children = [] }): Branch => [label, ...outline(children)]);

describe('console tree', () => {
  it('lists virtual servers but not nodes (E-5)', () => {
    const { world } = forkBaseSession().frame();
    const server = (name: string): Branch => [
      name,
      [
        'Protocols',
        ['HTTP', ['Exchange Virtual Server']],
        ['IMAP4'],
        ['POP3'],
        ['SMTP', ['Default SMTP Virtual Server']],
      ],
      ['First Storage Group', [`Mailbox Store (${name})`, ['Mailboxes']], [`Public Folder Store (${name})`]],
    ];
    expect(outline(buildOrganizationTree(world, false, texts))).toEqual([
      [
        'First Organization (Exchange)',
        ['Servers', server('EVS1'), server('EVS2')],
        ['Recipients', ['Recipient Update Services', ['Recipient Update Service']]],
        ['Routing Groups', ['First Routing Group', ['Connectors'], ['Members', ['EVS1'], ['EVS2']]]],
        ['Tools', ['Monitoring and Status', ['Status']]],
      ],
    ]);
  });

  it('shows administrative groups when that option is enabled', () => {
    const [root] = buildOrganizationTree(forkBaseSession().frame().world, true, texts);
    const [groups] = root?.children ?? [];
    expect(groups?.label).toBe('Administrative Groups');
    expect(groups?.children?.map(({ label }) => label)).toEqual(['First Administrative Group']);
    expect(groups?.children?.[0]?.children?.[0]?.children?.map(({ label }) => label)).toEqual([
      'EVS1',
      'EVS2',
    ]);
  });

  it('flags unhealthy objects and initially expands down to the storage groups', () => {
    const session = forkBaseSession();
    session.submit({ type: 'dismountStore', node, ...store('EVS1') });
    const tree = buildOrganizationTree(session.frame().world, false, texts);
    const servers = tree[0]?.children?.[0]?.children ?? [];
    expect(servers.map(({ stateText }) => stateText)).toEqual([undefined, 'Critical']);
    expect(servers[0]?.children?.[1]?.children?.[0]).toMatchObject({
      state: 'offline',
      stateText: 'Dismounted',
    });
    const open = getInitiallyExpandedIds(tree).map((id) => parseTreeNodeId(id).kind);
    expect(open).toContain('storageGroup');
    expect(open).not.toContain('store');
  });

  it('resolves a tree location from its ID', () => {
    const place = createTreeLocation('mailboxes', store('EVS1'));
    expect(parseTreeNodeId(toTreeNodeId(place))).toEqual(place);
    expect(parseTreeNodeId('nonsense')).toEqual(createTreeLocation('root'));
  });
});

describe('details pane', () => {
  const rowsAt = (world: World, place: ReturnType<typeof createTreeLocation>) =>
    buildManagerRows(world, place, buildOrganizationTree(world, false, texts), texts, '(All Unassigned)').map(
      ({ name, state, detail }) => [name, state, detail],
    );

  it('shows the state and details of servers, protocols and stores', () => {
    const session = forkBaseSession();
    session.submit({
      type: 'setProtocolProperties',
      node,
      server: 'EVS2',
      protocol: 'smtp',
      unassigned: true,
    });
    const { world } = session.frame();
    expect(rowsAt(world, createTreeLocation('servers'))).toEqual([
      ['EVS1', 'Available', '320'],
      ['EVS2', 'Critical', '60'],
    ]);
    expect(rowsAt(world, createTreeLocation('status'))[1]).toEqual([
      'EVS2',
      'Critical',
      'Microsoft Exchange MTA Stacks',
    ]);
    const inFolder = (protocol: 'http' | 'smtp') =>
      rowsAt(world, createTreeLocation('protocolFolder', { server: 'EVS2', protocol }));
    expect(inFolder('http')).toEqual([['Exchange Virtual Server', 'Available', '10.1.0.32']]);
    expect(inFolder('smtp')).toEqual([['Default SMTP Virtual Server', 'Available', '(All Unassigned)']]);
    expect(rowsAt(world, createTreeLocation('storageGroup', group('EVS1')))).toEqual([
      ['Mailbox Store (EVS1)', 'Mounted', '320'],
      ['Public Folder Store (EVS1)', 'Mounted', ''],
    ]);
    expect(rowsAt(world, createTreeLocation('server', { server: 'EVS1' }))[1]).toEqual([
      'First Storage Group',
      '',
      'S:\\Exchsrvr\\MDBDATA',
    ]);
    expect(rowsAt(world, createTreeLocation('recipientServices'))).toEqual([
      ['Recipient Update Service', '', 'EVS1'],
    ]);
    expect(rowsAt(world, createTreeLocation('members', { routingGroup: 'First Routing Group' }))).toEqual([
      ['EVS1', 'Master', ''],
      ['EVS2', 'Member', ''],
    ]);
    expect(getDetailColumnKind(createTreeLocation('tools'))).toBe('none');
  });
});

describe('menus', () => {
  const menu = (session: Session, place: ReturnType<typeof createTreeLocation>) => {
    const openedDialogs: ManagerDialogRequest[] = [];
    const commands = {
      query: (command: Command) => session.query(command),
      submit: (command: Command) => session.submit(command),
      submitAndWarn: (command: Command) => session.submit(command),
    };
    const { world } = session.frame();
    const entries = buildManagerMenu({
      place,
      world,
      node,
      commands,
      t: translate,
      open: (dialog) => openedDialogs.push(dialog),
    });
    return { opens: openedDialogs, items: entries.flatMap((entry) => ('label' in entry ? [entry] : [])) };
  };

  it('enable either Mount Store or Dismount Store and explain why the other is disabled', () => {
    const session = forkBaseSession();
    const { items, opens: openedDialogs } = menu(session, createTreeLocation('store', store('EVS1')));
    expect(items.map(({ label, isDisabled }) => [label, isDisabled])).toEqual([
      ['Mount Store', true],
      ['Dismount Store', false],
      ['Delete', true],
      ['Properties', false],
    ]);
    expect(items[0]?.reason).toContain('is already mounted');
    items[1]?.onAction?.();
    expect(openedDialogs).toEqual([{ kind: 'dismount', place: createTreeLocation('store', store('EVS1')) }]);
  });

  it('enable Set as Master for other members, and Move All Replicas for stores with replicas (E-68)', () => {
    const session = forkBaseSession();
    const member = (server: string) =>
      createTreeLocation('member', { routingGroup: 'First Routing Group', server });
    expect(menu(session, member('EVS1')).items[0]).toMatchObject({
      label: 'Set as Master',
      isDisabled: true,
    });
    menu(session, member('EVS2')).items[0]?.onAction?.();
    expect(menu(session, member('EVS2')).items[0]).toMatchObject({ isDisabled: true });
    const replicasOf = (server: string) =>
      menu(
        session,
        createTreeLocation('store', { ...group(server), store: `Public Folder Store (${server})` }),
      ).items.find(({ id }) => id === 'replicas');
    expect(replicasOf('EVS1')).toMatchObject({ label: 'Move All Replicas...', isDisabled: false });
    expect(replicasOf('EVS2')).toMatchObject({
      isDisabled: true,
      reason: 'This store contains no replicas.',
    });
  });

  it('disable New Storage Group at the limit of four (L-5), and Exchange Tasks if there are no mailboxes', () => {
    const session = forkBaseSession();
    for (const name of ['Two', 'Three', 'Four'])
      session.submit(
        buildCreateStorageGroupCommand(
          session.frame().world,
          evsOf(session.frame().world, 'EVS1'),
          node,
          name,
        ),
      );
    const [first] = menu(session, createTreeLocation('server', { server: 'EVS1' })).items;
    expect(first?.children?.[0]).toMatchObject({ label: 'Storage Group...', isDisabled: true });
    const other = menu(session, createTreeLocation('server', { server: 'EVS2' })).items[0];
    expect(other?.children?.[0]).toMatchObject({ isDisabled: false });
    const empty = createTreeLocation('mailboxes', { ...group('EVS1'), store: 'Public Folder Store (EVS1)' });
    expect(menu(session, empty).items[0]).toMatchObject({ label: 'Exchange Tasks...', isDisabled: true });
  });
});

describe('dialog defaults', () => {
  it('use valid paths under the data directory', () => {
    const session = forkBaseSession();
    const { world } = session.frame();
    const evs = evsOf(world, 'EVS2');
    const command = buildCreateStorageGroupCommand(world, evs, node);
    expect(command).toMatchObject({
      storageGroup: 'Storage Group 2',
      logPath: 'T:\\Exchsrvr\\Storage Group 2',
    });
    expect(session.submit(command).ok).toBe(true);
    const updated = evsOf(session.frame().world, 'EVS2');
    const [, second] = updated.storageGroups;
    if (second === undefined) throw new Error('There is no second storage group.');
    const inside = buildCreateMailboxStoreCommand(updated, second, node, 'A/B: "all"');
    expect(inside.database).toBe('T:\\Exchsrvr\\Storage Group 2\\AB all.edb');
    expect(session.query(buildCreateMailboxStoreCommand(updated, second, node)).ok).toBe(true);
    expect(getStreamingFilePath('T:\\x\\Sales.EDB')).toBe('T:\\x\\Sales.stm');
  });
});

describe('Exchange Task Wizard', () => {
  it('moves the selected mailboxes, by default to the other server', () => {
    const session = forkBaseSession();
    const { world } = session.frame();
    const initial = initialMoveWizardState(world, node, createTreeLocation('mailboxes', store('EVS1')));
    expect(initial.fields.mailboxIds).toEqual([]);
    const fields = { ...initial.fields, mailboxIds: ['a', 'b'] };
    expect(buildMoveMailboxesCommand(fields)).toEqual({
      type: 'moveMailboxes',
      node,
      ...store('EVS1'),
      toServer: 'EVS2',
      toStorageGroup: 'First Storage Group',
      toStore: 'Mailbox Store (EVS2)',
      mailboxes: 2,
      skipCorrupt: 0,
    });
    expect(listMoveTargets(world, 'EVS1', fields.place)).toEqual([]);
    expect(session.query(buildMoveMailboxesCommand(fields)).ok).toBe(true);
  });

  it('lists only the sales department in its store in level 45', () => {
    const { world } = createSession({ level: getBuiltInLevel('45-corrupt-database'), seed: 1 }).frame();
    const sizes = listDepartments(world, store('EVS1')).map(({ id, mailboxes }) => [id, mailboxes.length]);
    expect(sizes).toEqual([['sales', 250]]);
  });

  it.each([
    ['sales', 120],
    ['accounting', 35],
  ] as const)('lists the mailboxes of %s in the store to which they have moved', (id, count) => {
    const session = forkBaseSession();
    const list = (server: string) => listDepartments(session.frame().world, store(server));
    const find = (server: string) => list(server).find((one) => one.id === id)?.mailboxes ?? [];
    const total = (server: string) => list(server).flatMap(({ mailboxes }) => mailboxes).length;
    const selected = find('EVS1');
    expect([selected.length, total('EVS1'), total('EVS2')]).toEqual([count, 320, 60]);
    const place = createTreeLocation('mailboxes', store('EVS1'));
    const { fields } = initialMoveWizardState(session.frame().world, node, place);
    const mailboxIds = selected.map((mailbox) => mailbox.id);
    session.submit(buildMoveMailboxesCommand({ ...fields, mailboxIds, skipsCorrupt: true, skipCorrupt: 5 }));
    session.advanceTo(addDelay(session.frame().world.now, hours(1)));
    expect(find('EVS1')).toEqual([]);
    expect(find('EVS2')).toEqual(expect.arrayContaining([...selected]));
    expect([total('EVS1'), total('EVS2')]).toEqual([320 - count, 60 + count]);
  });

  it('reports each error on the page where it can be corrected', () => {
    const session = forkBaseSession();
    const { fields } = initialMoveWizardState(
      session.frame().world,
      node,
      createTreeLocation('mailboxes', store('EVS1')),
    );
    const at = (page: MailboxMovePageId, patch: Partial<typeof fields>) =>
      validateWizardPage(
        mailboxMoveWizardSpec,
        { page, fields: { ...fields, mailboxIds: ['a'], ...patch } },
        'schedule',
        session.query.bind(session),
      )?.reason ?? null;
    expect(at('task', {})).toBeNull();
    expect(at('task', { mailboxIds: Array.from({ length: 999 }, (_, index) => `${index}`) })).toBe(
      'mailboxes.tooMany',
    );
    expect(at('task', { isLater: true, beginsAt: 'noon' })).toBeNull();
    expect(at('schedule', { isLater: true, beginsAt: 'noon' })).toBe('time.invalid');
    expect(at('target', { toServer: 'EVS1', toStorageGroup: '', toStore: '' })).toBe('store.unknown');
    session.submit({ type: 'dismountStore', node, ...store('EVS2') });
    expect(at('task', {})).toBeNull();
    expect(at('target', {})).toBe('store.notMounted');
  });
});

describe('Start menu', () => {
  it('lists System Manager only on servers where it is installed', () => {
    const tools = ['services', 'exchange-system-manager'] as const;
    const { world } = createClusterRun();
    const bare = { ...world.entities.node['node:NODE2'], exchange: null };
    const without = {
      ...world,
      entities: { ...world.entities, node: { ...world.entities.node, 'node:NODE2': bare } },
    };
    expect(installedConsoles(tools, world, 'NODE2')).toEqual([...tools, 'iis-manager']);
    expect(installedConsoles(tools, without as World, 'NODE2')).toEqual(['services']);
  });
});
