import type { TFunction } from 'i18next';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { canReachDomainController, findNodeByName } from '#domain/selectors';
import {
  ConsoleFrame,
  findTreeNode,
  ListView,
  type MenuEntry,
  SplitPane,
  StatusBar,
  TreeView,
  useRetainedState,
} from '#ui';
import { ActionMenuBar } from '../shared/action-menu-bar.tsx';
import type { ConsoleProps } from '../shared/console-props.ts';
import { useRegisterHelpTopic } from '../shared/help.ts';
import { useCommands } from '../shared/use-commands.tsx';
import { MailboxSummaryPane } from './mailbox-summary-pane.tsx';
import { ManagerDialog } from './manager-dialog.tsx';
import { getManagerHelpTopic } from './manager-help.ts';
import { createManagerFormatters, type ManagerFormatters } from './manager-labels.ts';
import { buildManagerRows, getDetailColumnKind, type ManagerRow } from './manager-list.ts';
import { buildManagerMenu, type ManagerDialogRequest } from './manager-menu.ts';
import { buildOrganizationTree, findNearestLocation, getInitiallyExpandedIds } from './manager-tree.ts';
import { OrganizationSheet } from './organization-sheet.tsx';
import { createTreeLocation, parseTreeNodeId, type TreeLocation, toTreeNodeId } from './tree-location.ts';
import '../shared/windows-consoles.css';

/**
 * Exchange System Manager, which shows the organization stored in Active Directory. It is available on
 * servers that have the management tools (E-5).
 */
export function ExchangeSystemManager(props: ConsoleProps): ReactNode {
  const { t } = useTranslation('consoles-esm');
  const { world, node } = props;
  const computer = findNodeByName(world, node);
  if (computer !== undefined && canReachDomainController(world, computer.id))
    return <Organization {...props} />;
  return (
    <ConsoleFrame statusBar={<StatusBar parts={['']} />}>
      <p className="k-hint" role="status">
        {t('unreachable', { domain: world.directory.domain })}
      </p>
    </ConsoleFrame>
  );
}

function Organization({ session, node, world }: ConsoleProps): ReactNode {
  const { t } = useTranslation('consoles-esm');
  const commands = useCommands(session);
  const texts = createManagerFormatters(t);
  const { tree, place, showsAdminGroups, expanded, selected, ...actions } = useNavigation(world, texts);
  const { setExpanded, setSelected, navigate, showAdminGroups } = actions;
  const [dialog, setDialog] = useRetainedState<ManagerDialogRequest | null>('dialog', null);
  const close = () => setDialog(null);
  const rows = buildManagerRows(world, place, tree, texts, t('binding.all'));
  const menuOf = (at: TreeLocation) =>
    buildManagerMenu({ place: at, world, node, commands, t, open: setDialog });
  const menuTarget = selected === null ? place : parseTreeNodeId(selected);
  useRegisterHelpTopic('exchange-system-manager', getManagerHelpTopic(world, menuTarget));
  const count = place.kind === 'mailboxes' ? '' : t('objects', { count: rows.length });
  return (
    <ConsoleFrame
      menuBar={
        <ActionMenuBar
          id="action"
          label={t('menu.action')}
          exitLabel={t('menu.exit')}
          entries={menuOf(menuTarget)}
        />
      }
      statusBar={<StatusBar parts={[count]} />}
    >
      <SplitPane
        firstLabel={t('tree')}
        secondLabel={texts.place(place)}
        initialShare={0.42}
        first={
          <TreeView
            label={t('tree')}
            nodes={tree}
            expandedIds={expanded}
            onExpandedChange={setExpanded}
            selectedId={toTreeNodeId(place)}
            onSelect={navigate}
            contextMenu={(id) => menuOf(parseTreeNodeId(id))}
          />
        }
        second={
          place.kind === 'mailboxes' ? (
            <MailboxSummaryPane
              world={world}
              place={place}
              open={setDialog}
              mergeReason={getMergeReason(menuOf({ ...place, kind: 'store' }))}
            />
          ) : (
            <ListView
              key={place.kind === 'servers' ? place.kind : getDetailColumnKind(place)}
              fitsColumns={place.kind === 'servers'}
              label={t('list', { place: texts.place(place) })}
              rows={rows}
              columns={columnsOf(place, t)}
              icon={(row) => ({ name: row.icon, state: row.mark })}
              selectedId={selected}
              onSelect={setSelected}
              onOpen={navigate}
              contextMenu={(id) => menuOf(id === null ? place : parseTreeNodeId(id))}
            />
          )
        }
      />
      {dialog?.kind === 'organization' ? (
        <OrganizationSheet showsAdminGroups={showsAdminGroups} onShow={showAdminGroups} onClose={close} />
      ) : null}
      {dialog === null ? null : (
        <ManagerDialog
          dialog={dialog}
          world={world}
          node={node}
          commands={commands}
          open={setDialog}
          onClose={close}
        />
      )}
    </ConsoleFrame>
  );
}

/** Tracks the selection in both panes and the layout of the tree. */
function useNavigation(world: World, texts: ManagerFormatters) {
  const [chosenPlace, setPlace] = useRetainedState<TreeLocation>(
    'chosenPlace',
    createTreeLocation('servers'),
  );
  const [showsAdminGroups, setShowsAdminGroups] = useRetainedState('showsAdminGroups', false);
  // Only the user's changes are stored, so that a new storage group appears expanded.
  const [toggled, setToggled] = useRetainedState<readonly string[]>('toggled', []);
  const [chosenRow, setSelected] = useRetainedState<string | null>('chosenRow', null);
  const tree = buildOrganizationTree(world, showsAdminGroups, texts);
  const defaults = getInitiallyExpandedIds(tree);
  const expanded = symmetricDifference(defaults, toggled);
  const setExpanded = (ids: readonly string[]) => setToggled(symmetricDifference(defaults, ids));
  const place = findNearestLocation(tree, chosenPlace);
  const selected = chosenRow !== null && findTreeNode(tree, chosenRow) ? chosenRow : null;
  const navigate = (id: string) => {
    setPlace(parseTreeNodeId(id));
    setSelected(null);
  };
  const showAdminGroups = (isShown: boolean) => {
    setShowsAdminGroups(isShown);
    setToggled([]);
    navigate(toTreeNodeId(createTreeLocation('root')));
  };
  return {
    tree,
    place,
    showsAdminGroups,
    expanded,
    selected,
    setExpanded,
    setSelected,
    navigate,
    showAdminGroups,
  };
}

const symmetricDifference = (a: readonly string[], b: readonly string[]): readonly string[] => [
  ...a.filter((id) => !b.includes(id)),
  ...b.filter((id) => !a.includes(id)),
];

/** Returns why Recover Mailbox Data is unavailable on a store's menu, or an empty string. */
function getMergeReason(storeMenu: readonly MenuEntry[]): string {
  const merge = storeMenu.find(({ id }) => id === 'merge');
  return merge !== undefined && 'reason' in merge ? (merge.reason ?? '') : '';
}

type Translate = TFunction<'consoles-esm'>;

function columnsOf(place: TreeLocation, t: Translate) {
  const detail = getDetailColumnKind(place);
  const isCount = detail === 'mailboxes';
  // Leave room for the list of stopped services or for the version.
  const isServerList = place.kind === 'servers';
  const [nameWidth, stateWidth] = detail === 'stopped' || isServerList ? [90, 90] : [190, 120];
  return [
    { id: 'name', label: t('column.name'), text: (row: ManagerRow) => row.name, width: nameWidth },
    { id: 'state', label: t('column.state'), text: (row: ManagerRow) => row.state, width: stateWidth },
    ...(detail === 'none'
      ? []
      : [
          {
            id: 'detail',
            label: t(`column.${detail}`),
            text: (row: ManagerRow) => row.detail,
            ...(isCount ? { sortBy: (row: ManagerRow) => Number(row.detail) } : {}),
            ...(isServerList ? { width: 80 } : {}),
          },
        ]),
    ...(isServerList
      ? [{ id: 'version', label: t('column.version'), text: (row: ManagerRow) => row.version ?? '' }]
      : []),
  ];
}
