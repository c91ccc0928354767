import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { nodeNamed, reachesDirectory } from '#domain/selectors';
import { ConsoleFrame, ListView, type MenuEntry, SplitPane, StatusBar, TreeView } from '#ui';
import { ActionMenuBar } from '../shared/action-menu-bar.tsx';
import type { ConsoleProps } from '../shared/console-props.ts';
import { useCommands } from '../shared/use-commands.tsx';
import { MailboxesPage } from './mailboxes-page.tsx';
import { ManagerDialog } from './manager-dialog.tsx';
import { detailColumn, type ManagerRow, managerRows } from './manager-list.ts';
import { managerMenu, type OpenDialog } from './manager-menu.ts';
import { textsOf } from './manager-texts.ts';
import { managerTree, openAtFirst } from './manager-tree.ts';
import { OrganizationSheet } from './organization-sheet.tsx';
import { idOf, type Place, placeOf, placeWithId } from './places.ts';
import '../shared/windows-consoles.css';

/**
 * Exchange System Manager, which shows the organization stored in Active Directory. It is available on
 * servers that have the management tools (E-5).
 */
export function ExchangeSystemManager(props: ConsoleProps): ReactNode {
  const { t } = useTranslation('consoles-esm');
  const { world, node } = props;
  const computer = nodeNamed(world, node);
  if (computer !== undefined && reachesDirectory(world, computer.id)) return <Organization {...props} />;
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
  const { place, showsAdminGroups, expanded, selected, setExpanded, setSelected, navigate, showAdminGroups } =
    useNavigation();
  const [dialog, setDialog] = useState<OpenDialog | null>(null);
  const close = () => setDialog(null);
  const texts = textsOf(t);
  const tree = managerTree(world, showsAdminGroups, texts);
  const rows = managerRows(world, place, tree, texts, t('binding.all'));
  const menuOf = (at: Place) => managerMenu({ place: at, world, node, commands, t, open: setDialog });
  const about = selected === null ? place : placeWithId(selected);
  const count = place.kind === 'mailboxes' ? '' : t('objects', { count: rows.length });
  return (
    <ConsoleFrame
      menuBar={<ManagerMenuBar entries={menuOf(about)} />}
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
            expandedIds={expanded ?? openAtFirst(tree)}
            onExpandedChange={setExpanded}
            selectedId={idOf(place)}
            onSelect={navigate}
            contextMenu={(id) => menuOf(placeWithId(id))}
          />
        }
        second={
          <PlacePane
            world={world}
            place={place}
            rows={rows}
            selected={selected}
            menuOf={menuOf}
            open={setDialog}
            onSelect={setSelected}
            onOpen={navigate}
          />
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
function useNavigation() {
  const [place, setPlace] = useState<Place>(placeOf('servers'));
  const [showsAdminGroups, setShowsAdminGroups] = useState(false);
  const [expanded, setExpanded] = useState<readonly string[] | null>(null);
  const [selected, setSelected] = useState<string | null>(null);
  const navigate = (id: string) => {
    setPlace(placeWithId(id));
    setSelected(null);
  };
  const showAdminGroups = (isShown: boolean) => {
    setShowsAdminGroups(isShown);
    setExpanded(null);
    navigate(idOf(placeOf('root')));
  };
  return { place, showsAdminGroups, expanded, selected, setExpanded, setSelected, navigate, showAdminGroups };
}

function ManagerMenuBar({ entries }: { entries: readonly MenuEntry[] }): ReactNode {
  const { t } = useTranslation('consoles-esm');
  return <ActionMenuBar id="action" label={t('menu.action')} exitLabel={t('menu.exit')} entries={entries} />;
}

interface PlacePaneProps {
  readonly world: World;
  readonly open: (dialog: OpenDialog) => void;
  readonly place: Place;
  readonly rows: readonly ManagerRow[];
  readonly selected: string | null;
  readonly onSelect: (id: string | null) => void;
  readonly onOpen: (id: string) => void;
  readonly menuOf: (place: Place) => readonly MenuEntry[];
}

function PlacePane(props: PlacePaneProps): ReactNode {
  const { t } = useTranslation('consoles-esm');
  const { world, place, open, rows, selected, onSelect, onOpen, menuOf } = props;
  if (place.kind === 'mailboxes') return <MailboxesPage world={world} place={place} open={open} />;
  return (
    <ListView
      key={detailColumn(place)}
      label={t('list', { place: textsOf(t).place(place) })}
      rows={rows}
      columns={columnsOf(place, t)}
      icon={(row) => ({ name: row.icon, state: row.mark })}
      selectedId={selected}
      onSelect={onSelect}
      onOpen={onOpen}
      contextMenu={(id) => menuOf(id === null ? place : placeWithId(id))}
    />
  );
}

type Translate = ReturnType<typeof useTranslation<'consoles-esm'>>['t'];

function columnsOf(place: Place, t: Translate) {
  const detail = detailColumn(place);
  const isCount = detail === 'mailboxes';
  // Leave room for the list of stopped services.
  const [nameWidth, stateWidth] = detail === 'stopped' ? [90, 90] : [190, 120];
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
          },
        ]),
  ];
}
