import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { findNodeByName, type ServiceRow, serviceRows } from '#domain/selectors';
import {
  ConsoleFrame,
  type ListColumn,
  ListView,
  type MenuEntry,
  StatusBar,
  ToolBar,
  type ToolBarItem,
  useRetainedState,
} from '#ui';
import { ActionMenuBar } from '../shared/action-menu-bar.tsx';
import type { ConsoleProps } from '../shared/console-props.ts';
import type { CommandRunner } from '../shared/use-commands.tsx';
import { checkServiceAction, type ServiceAction } from './service-controls.ts';
import { ServiceProperties } from './service-properties.tsx';
import {
  formatDescription,
  formatDisplayName,
  formatLogOnAccount,
  formatUnavailableReason,
  type ServicesTranslator,
  statusText,
} from './service-texts.ts';
import { useServiceCommands } from './use-service-commands.tsx';
import '../shared/windows-consoles.css';

/** The Services console, which shows each service's status, startup type and logon account (E-6). */
export function ServicesConsole({ session, node, world }: ConsoleProps): ReactNode {
  const { t } = useTranslation('consoles-services');
  const { commands, startErrorBox } = useServiceCommands(session, node);
  const [selected, setSelected] = useRetainedState<string | null>('selected', null);
  const [openId, setOpenId] = useRetainedState<string | null>('openId', null);
  const computer = findNodeByName(world, node);
  const rows = computer === undefined ? [] : serviceRows(world, computer);
  const shown = rows.find((row) => row.id === openId);
  const menuOf = (id: string | null): readonly MenuEntry[] => {
    const row = rows.find((candidate) => candidate.id === id);
    return row === undefined ? emptyMenu(t) : serviceMenu(t, row, node, commands, () => setOpenId(row.id));
  };
  return (
    <ConsoleFrame
      menuBar={
        <ActionMenuBar
          id="action"
          label={t('menu.action')}
          exitLabel={t('menu.exit')}
          entries={menuOf(selected)}
        />
      }
      toolBar={<ToolBar label={t('menu.action')} items={toToolbarItems(menuOf(selected))} />}
      statusBar={<StatusBar parts={[t('count', { count: rows.length })]} />}
    >
      <ListView<ServiceRow>
        label={t('list', { node })}
        columns={columnsOf(t)}
        rows={rows}
        icon={(row) => ({
          name: 'services',
          state: row.status === 'starting' || row.status === 'stopping' ? 'pending' : undefined,
        })}
        defaultSort={{ column: 'name', direction: 'ascending' }}
        selectedId={selected}
        onSelect={setSelected}
        onOpen={setOpenId}
        contextMenu={(id) => (id === null ? [] : menuOf(id))}
      />
      {shown === undefined ? null : (
        <ServiceProperties
          row={shown}
          node={node}
          restartMs={world.timing.serviceRestartMs}
          commands={commands}
          onClose={() => setOpenId(null)}
        />
      )}
      {startErrorBox}
    </ConsoleFrame>
  );
}

const serviceActions: readonly ServiceAction[] = ['start', 'stop'];

function serviceMenu(
  t: ServicesTranslator,
  row: ServiceRow,
  node: string,
  commands: CommandRunner,
  onProperties: () => void,
): readonly MenuEntry[] {
  const startAndStop = serviceActions.map((action): MenuEntry => {
    const control = checkServiceAction(row, action, node, '', commands.query);
    return {
      id: action,
      label: t(`menu.${action}`),
      isDisabled: !control.isOpen,
      reason: formatUnavailableReason(t, control),
      onAction: () => void (control.isOpen && commands.submit(control.command)),
    };
  });
  return [
    ...startAndStop,
    { id: 'pause', label: t('menu.pause'), isDisabled: true, reason: t('reason.pause') },
    { id: 'resume', label: t('menu.resume'), isDisabled: true, reason: t('reason.pause') },
    { id: 'restart', label: t('menu.restart'), isDisabled: true, reason: t('reason.restart') },
    { id: 'line', kind: 'separator' },
    { id: 'properties', label: t('menu.properties'), isDefault: true, onAction: onProperties },
  ];
}

/** Builds the menu for when no service is selected. It has the usual items, all disabled. */
function emptyMenu(t: ServicesTranslator): readonly MenuEntry[] {
  const disabledItem = (id: ServiceAction | 'pause' | 'resume' | 'restart' | 'properties'): MenuEntry => ({
    id,
    label: t(`menu.${id}`),
    isDisabled: true,
    reason: t('menu.noSelection'),
  });
  return [
    ...serviceActions.map(disabledItem),
    disabledItem('pause'),
    disabledItem('resume'),
    disabledItem('restart'),
    { id: 'line', kind: 'separator' },
    disabledItem('properties'),
  ];
}

const toolIcons = { start: 'play', stop: 'halt', properties: 'properties' } as const;

/** Converts the Start, Stop and Properties menu items to toolbar buttons. */
function toToolbarItems(menu: readonly MenuEntry[]): readonly ToolBarItem[] {
  return menu.flatMap((entry): readonly ToolBarItem[] => {
    if ('kind' in entry || !Object.hasOwn(toolIcons, entry.id)) return [];
    const { id, label, isDisabled, reason, onAction } = entry;
    return [
      {
        id,
        label,
        icon: toolIcons[id as keyof typeof toolIcons],
        isDisabled: isDisabled ?? false,
        reason,
        onPress: () => onAction?.(),
      },
    ];
  });
}

function columnsOf(t: ServicesTranslator): readonly ListColumn<ServiceRow>[] {
  return [
    { id: 'name', label: t('column.name'), text: (row) => formatDisplayName(t, row), width: 230 },
    {
      id: 'description',
      label: t('column.description'),
      text: (row) => formatDescription(t, row),
      width: 240,
    },
    { id: 'status', label: t('column.status'), text: (row) => statusText(t, row), width: 100 },
    {
      id: 'startType',
      label: t('column.startType'),
      text: (row) => t(`startType.${row.startType}`),
      width: 100,
    },
    { id: 'logOn', label: t('column.logOn'), text: (row) => formatLogOnAccount(t, row) },
  ];
}
