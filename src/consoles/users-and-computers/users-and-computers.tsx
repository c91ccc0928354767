import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { localizeBuiltInName } from '#content';
import type { World } from '#domain';
import { canReachDomainController, findNodeByName } from '#domain/selectors';
import { translate } from '#i18n';
import {
  ConsoleFrame,
  type ListColumn,
  ListView,
  type MenuItem,
  SplitPane,
  StatusBar,
  type TreeNode,
  TreeView,
} from '#ui';
import { ActionMenuBar } from '../shared/action-menu-bar.tsx';
import type { ConsoleProps } from '../shared/console-props.ts';
import { useCommands } from '../shared/use-commands.tsx';
import {
  type DirectoryContainerId,
  type DirectoryObject,
  directoryContainerIds,
  listDirectoryObjects,
} from './directory-tree.ts';
import { ExchangeDelegationWizard } from './exchange-delegation-wizard.tsx';
import { useAccountActions } from './use-account-actions.tsx';
import { UserWizard } from './user-wizard.tsx';
import '../shared/windows-consoles.css';

type TreeLocation = 'root' | 'domain' | DirectoryContainerId;
type Translate = ReturnType<typeof useTranslation<'consoles-windows'>>['t'];
interface ListRow {
  readonly id: string;
  readonly name: string;
  readonly type: string;
  readonly description: string;
  readonly icon: 'domain' | 'folder' | 'user' | 'users' | 'computer';
  readonly opens: TreeLocation | null;
  readonly account: string | null;
}

/** The Active Directory Users and Computers console. */
export function UsersAndComputers({ session, node, world }: ConsoleProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const commands = useCommands(session, node);
  const [place, setPlace] = useState<TreeLocation>('users');
  const [expanded, setExpanded] = useState<readonly string[]>(['root', 'domain']);
  const [selected, setSelected] = useState<string | null>(null);
  const [wizard, setWizard] = useState<'newUser' | 'delegation' | null>(null);
  const actions = useAccountActions(world, commands);
  const { directory } = world;
  const computer = findNodeByName(world, node);
  const isReachable = computer !== undefined && canReachDomainController(world, computer.id);
  const isMember = computer?.domain !== null;
  if ((!isReachable || !isMember) && wizard === null) {
    return (
      <ConsoleFrame statusBar={<StatusBar parts={['']} />}>
        <p className="k-hint" role="status">
          {t(isMember ? 'users.unreachable' : 'users.notMember', { domain: directory.domain, node })}
        </p>
      </ConsoleFrame>
    );
  }
  const list = listRows(world, place, t);
  const accountOf = (id: string | null) => list.find((row) => row.id === id)?.account ?? null;
  const newUser: MenuItem = {
    id: 'new',
    label: t('users.menu.new'),
    isDisabled: place !== 'users',
    reason: t('users.menu.onlyUsers'),
    children: [{ id: 'user', label: t('users.menu.user'), onAction: () => setWizard('newUser') }],
  };
  const delegate: MenuItem = {
    id: 'delegate',
    label: t('users.menu.delegate'),
    isDisabled: !directory.forestPrepared,
    reason: t('users.menu.notPrepared'),
    onAction: () => setWizard('delegation'),
  };
  const open = (id: string) => {
    const row = list.find((each) => each.id === id);
    if (row?.opens) setPlace(row.opens);
    else if (row?.account) actions.begin('properties', row.account);
  };
  return (
    <ConsoleFrame
      menuBar={
        <ActionMenuBar
          id="action"
          label={t('common.action')}
          exitLabel={t('common.exit')}
          entries={[newUser, delegate, ...actions.entriesFor(accountOf(selected))]}
        />
      }
      statusBar={<StatusBar parts={[t('common.objects', { count: list.length })]} />}
    >
      <SplitPane
        firstLabel={t('users.tree')}
        secondLabel={placeName(place, world, t)}
        initialShare={0.36}
        first={
          <TreeView
            label={t('users.tree')}
            nodes={treeNodes(world, t)}
            expandedIds={expanded}
            onExpandedChange={setExpanded}
            selectedId={place}
            onSelect={(id) => {
              setPlace(id as TreeLocation);
              setSelected(null);
            }}
            contextMenu={(id) => {
              if (id === 'domain') return [delegate];
              return id === 'users' ? [{ ...newUser, isDisabled: false }] : [];
            }}
          />
        }
        second={
          <ListView
            label={t('users.list', { container: placeName(place, world, t) })}
            rows={list}
            columns={columnsOf(t)}
            icon={(row) => ({ name: row.icon })}
            selectedId={selected}
            onSelect={setSelected}
            onOpen={open}
            contextMenu={(id) =>
              id === null ? (place === 'users' ? [newUser] : []) : actions.entriesFor(accountOf(id))
            }
            onDelete={(id) => {
              const account = accountOf(id);
              if (account !== null) actions.begin('delete', account);
            }}
          />
        }
      />
      {wizard === 'newUser' ? (
        <UserWizard
          domain={directory.domain}
          netbiosName={directory.netbiosName}
          commands={commands}
          onClose={() => setWizard(null)}
        />
      ) : null}
      {wizard === 'delegation' ? (
        <ExchangeDelegationWizard world={world} commands={commands} onClose={() => setWizard(null)} />
      ) : null}
      {actions.dialog}
    </ConsoleFrame>
  );
}

function treeNodes(world: World, t: Translate): readonly TreeNode[] {
  const folders = directoryContainerIds.map(
    (id): TreeNode => ({ id, label: t(`users.container.${id}`), icon: 'folder' }),
  );
  const domain: TreeNode = { id: 'domain', label: world.directory.domain, icon: 'domain', children: folders };
  return [{ id: 'root', label: placeName('root', world, t), icon: 'users', children: [domain] }];
}

function placeName(place: TreeLocation, world: World, t: Translate): string {
  const { domain, controller } = world.directory;
  if (place === 'domain') return domain;
  if (place !== 'root') return t(`users.container.${place}`);
  const name = world.entities.device[controller]?.name ?? '';
  return t('users.root', { controller: name.toLowerCase(), domain });
}

function listRows(world: World, place: TreeLocation, t: Translate): readonly ListRow[] {
  if (place === 'root') {
    const { domain } = world.directory;
    const type = t('users.domainType');
    return [
      { id: 'domain', name: domain, type, description: '', icon: 'domain', opens: 'domain', account: null },
    ];
  }
  if (place === 'domain') {
    return directoryContainerIds.map((id) => ({
      id,
      name: t(`users.container.${id}`),
      type: t(`users.containerType.${id}`),
      description: t(`users.containerDescription.${id}`),
      icon: 'folder',
      opens: id,
      account: null,
    }));
  }
  return listDirectoryObjects(world, place).map((object) => ({
    id: object.id,
    name: object.account === null ? localizeBuiltInName(object.name, translate) : object.name,
    type: t(`users.type.${object.objectType}`),
    description: '',
    icon: iconsByType[object.objectType],
    opens: null,
    account: object.account,
  }));
}

const iconsByType: Readonly<Record<DirectoryObject['objectType'], ListRow['icon']>> = {
  user: 'user',
  computer: 'computer',
  builtinGroup: 'users',
  globalGroup: 'users',
  universalGroup: 'users',
};

function columnsOf(t: Translate): readonly ListColumn<ListRow>[] {
  return [
    { id: 'name', label: t('common.name'), text: (row) => row.name, width: 150 },
    { id: 'type', label: t('common.type'), text: (row) => row.type, width: 130 },
    { id: 'description', label: t('common.description'), text: (row) => row.description },
  ];
}
