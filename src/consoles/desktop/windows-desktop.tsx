import { memo, type ReactNode, Suspense, use, useCallback, useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { clockOffset, findNodeByName, loggedOnUser } from '#domain/selectors';
import { formatClock } from '#i18n';
import type { ConsoleId } from '#levels';
import type { Session } from '#session';
import {
  Button,
  CrashBoundary,
  Desktop,
  type DesktopIcon,
  Icon,
  type MenuEntry,
  type MenuItem,
  ReportProblemContext,
  RetainedScope,
  useWindowManager,
  type WindowDefinition,
} from '#ui';
import { consoleRegistry, type StartMenuFolder } from '../consoles.ts';
import { useConsoleRequests } from '../shared/console-requests.ts';
import { ActiveHelpTopicsContext, type HelpTopicRef, OpenHelpContext } from '../shared/help.ts';
import { installedConsoles } from '../shared/installed-consoles.ts';
import { CommandErrorHost } from '../shared/use-commands.tsx';
import { useWorld, useWorldValue } from '../shared/use-world.ts';
import { groupByStartMenuFolder } from './desktop-menu.ts';
import { getSavedWindows, saveWindows } from './desktop-store.ts';
import { LogOffDialog } from './log-off-dialog.tsx';
import { ShutDownDialog } from './shut-down-dialog.tsx';

export interface WindowsDesktopProps {
  readonly session: Session;
  readonly node: string;
  readonly tools: readonly ConsoleId[];
}

/** A running server's desktop, with icons, the Start menu and console windows. */
export function WindowsDesktop({ session, node, tools }: WindowsDesktopProps): ReactNode {
  const installed = useWorldValue(session, (world) => installedConsoles(tools, world, node).join());
  const ids = useMemo(
    () => installed.split(',').filter((id): id is ConsoleId => id in consoleRegistry),
    [installed],
  );
  const { t } = useTranslation('consoles-cluadmin');
  const titleOf = useConsoleTitle();
  const { topics, helpOf } = useHelp();
  const [initial] = useState(() => getSavedWindows(session, node));
  const manager = useWindowManager(initial);
  const { state, actions } = manager;
  const [exitAction, setExitAction] = useState<ExitAction | null>(null);
  const user = useWorldValue(session, (world) => getLoggedOnUserName(world, node));
  useEffect(() => saveWindows(session, node, state), [session, node, state]);

  const openConsole = useCallback(
    (id: ConsoleId) => {
      const { width, height } = consoleRegistry[id];
      actions.open(id, { width, height, minWidth: 320, minHeight: 220 });
    },
    [actions],
  );
  useConsoleRequests(session, node, 'desktop', ({ id }) => openConsole(id));
  const startMenu = useStartMenu(ids, user, openConsole, setExitAction);
  const icons: readonly DesktopIcon[] = ids
    .filter((id) => consoleRegistry[id].onDesktop)
    .map((id) => ({
      id,
      label: titleOf(id),
      icon: <Icon name={consoleRegistry[id].icon} size={32} />,
      onOpen: () => openConsole(id),
    }));
  const windows: readonly WindowDefinition[] = ids.map((id) => ({
    id,
    title: titleOf(id),
    icon: <Icon name={consoleRegistry[id].icon} />,
    help: helpOf(id),
    content: (
      <ConsoleWindow key={id} title={titleOf(id)}>
        <RunningConsole id={id} session={session} node={node} openConsole={openConsole} />
      </ConsoleWindow>
    ),
  }));
  return (
    <ActiveHelpTopicsContext value={topics}>
      <Desktop
        manager={manager}
        label={node}
        windows={windows}
        startMenu={startMenu}
        icons={icons}
        clock={<Clock session={session} node={node} />}
      />
      {exitAction === 'shutDown' ? (
        <CommandErrorHost title={t('desktop.shutDown.title')}>
          <ShutDownDialog session={session} node={node} onClose={() => setExitAction(null)} />
        </CommandErrorHost>
      ) : null}
      <CommandErrorHost title={t('desktop.logon.logOffTitle')}>
        {exitAction === 'logOff' ? (
          <LogOffDialog session={session} node={node} user={user} onClose={() => setExitAction(null)} />
        ) : null}
      </CommandErrorHost>
    </ActiveHelpTopicsContext>
  );
}

/**
 * Provides each window's Help action, which opens the current context topic or the console's general topic.
 */
function useHelp() {
  const { t } = useTranslation('consoles-cluadmin');
  const titleOf = useConsoleTitle();
  const open = use(OpenHelpContext);
  const [topics] = useState(() => new Map<ConsoleId, HelpTopicRef>());
  const helpOf = (id: ConsoleId): WindowDefinition['help'] =>
    open && {
      label: t('desktop.help', { title: titleOf(id) }),
      onPress: () => open(topics.get(id) ?? { kind: 'console', id }),
    };
  return { topics, helpOf };
}

type ExitAction = 'shutDown' | 'logOff';

/** Returns the logged-on user's name without the computer prefix. */
function getLoggedOnUserName(world: World, name: string): string {
  const node = findNodeByName(world, name);
  const user = node === undefined ? null : loggedOnUser(node);
  return user?.split('\\').at(-1) ?? '';
}

/** A world change renders only the window's content, and moving or resizing the window renders only its frame. */
export const RunningConsole = memo(function RunningConsole({
  id,
  session,
  node,
  openConsole,
}: {
  id: ConsoleId;
  session: Session;
  node: string;
  openConsole: (id: ConsoleId) => void;
}): ReactNode {
  const world = useWorld(session);
  const { load: Console } = consoleRegistry[id];
  return (
    <RetainedScope name={id}>
      <Console session={session} node={node} world={world} openConsole={openConsole} />
    </RetainedScope>
  );
});

/** Shows the computer's system clock, which may be skewed (F-31). */
export function Clock({ session, node }: { session: Session; node: string }): ReactNode {
  return useWorldValue(session, (world) => {
    const computer = findNodeByName(world, node);
    return formatClock(world.startsAtMs + world.now + (computer === undefined ? 0 : clockOffset(computer)));
  });
}

export function ConsoleWindow({ title, children }: { title: string; children: ReactNode }): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const report = use(ReportProblemContext);
  return (
    <CommandErrorHost title={title}>
      <CrashBoundary
        fallback={(retry, error) => (
          <div className="console-notice" role="alert">
            <p>{t('desktop.crashed', { title })}</p>
            <Button onPress={retry}>{t('desktop.openAgain')}</Button>{' '}
            {report !== null && <Button onPress={() => report(error)}>{t('desktop.report')}</Button>}
          </div>
        )}
      >
        <Suspense fallback={<p className="console-notice">{t('desktop.loading')}</p>}>{children}</Suspense>
      </CrashBoundary>
    </CommandErrorHost>
  );
}

/**
 * Nests the Start menu folders as Windows does: some under All Programs, and System Tools under Accessories.
 */
function nestStartMenuFolders(
  folders: readonly MenuItem[],
  labelOf: (folder: 'allPrograms' | 'accessories') => string,
): readonly MenuItem[] {
  const pickFolders = (...ids: readonly StartMenuFolder[]) =>
    ids.flatMap((id) => folders.filter((one) => one.id === id));
  const folder = (id: 'allPrograms' | 'accessories', children: readonly MenuEntry[]): readonly MenuItem[] =>
    children.length === 0 ? [] : [{ id, label: labelOf(id), icon: <Icon name="folder" />, children }];
  const accessories = pickFolders('accessories').flatMap(({ children = [] }) => children);
  return [
    ...pickFolders('administrativeTools', 'controlPanel', 'windowsCd', 'exchangeCd'),
    ...folder('allPrograms', [
      ...folder('accessories', [...pickFolders('systemTools'), ...accessories]),
      ...pickFolders('administrativeTools', 'microsoftExchange', 'goexchange'),
    ]),
  ];
}

/** Returns a lookup for console titles (`desktop.console.<id>` in `consoles-cluadmin.json`). */
function useConsoleTitle(): (id: ConsoleId) => string {
  const { t } = useTranslation('consoles-cluadmin');
  return useCallback((id) => t(`desktop.console.${id}`), [t]);
}

function useStartMenu(
  installed: readonly ConsoleId[],
  user: string,
  openConsole: (id: ConsoleId) => void,
  onLeave: (exitAction: ExitAction) => void,
): readonly MenuEntry[] {
  const { t } = useTranslation('consoles-cluadmin');
  const titleOf = useConsoleTitle();
  return useMemo(() => {
    const folders = groupByStartMenuFolder(installed).map(({ folder, ids }) => ({
      id: folder,
      label: t(`desktop.folder.${folder}`),
      icon: <Icon name="folder" />,
      children: ids.map((id) => ({
        id,
        label: id === 'exchange-setup' || id === 'windows-setup' ? t('desktop.setup') : titleOf(id),
        icon: <Icon name={consoleRegistry[id].icon} />,
        onAction: () => openConsole(id),
      })),
    }));
    return [
      ...nestStartMenuFolders(folders, (folder) => t(`desktop.folder.${folder}`)),
      { id: 'line', kind: 'separator' as const },
      {
        id: 'logOff',
        label: t('desktop.logon.logOff', { user }),
        icon: <Icon name="key" />,
        onAction: () => onLeave('logOff'),
      },
      {
        id: 'shutDown',
        label: t('desktop.shutDown.menu'),
        icon: <Icon name="shutdown" />,
        onAction: () => onLeave('shutDown'),
      },
    ];
  }, [installed, user, t, titleOf, openConsole, onLeave]);
}
