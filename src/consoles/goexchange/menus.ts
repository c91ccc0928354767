import type { Command, ComputerNode, World } from '#domain';
import type { MenuEntry, MenuItem } from '#ui';
import type { ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { getRejectionMessage } from '../shared/reason-text.ts';
import type { CommandRunner } from '../shared/use-commands.tsx';
import type { GoExchangeTreeLocation } from './console-tree.ts';
import type { GoExchangeTranslator } from './formatters.ts';
import { isAgentAvailable, type ManagedServer } from './servers.ts';

/** Identifies the open dialog and its server. `row` is the job name or the history entry's index. */
export interface ServerDialogRequest {
  readonly kind: 'newJob' | 'plan' | 'licence' | 'report' | ConfirmationKind;
  readonly node: string;
  readonly row: string;
}

/** Props shared by all GOexchange dialogs. */
export interface GoExchangeDialogProps extends ConsoleDialogProps {
  readonly world: World;
  readonly computer: ComputerNode;
  readonly row: string;
}

/** Builders for the commands that need confirmation. */
export const confirmableCommandBuilders = {
  run: (node: string, job: string): Command => ({ type: 'runMaintenanceJob', node, job }),
  unplan: (node: string, job: string): Command => ({ type: 'unplanMaintenanceJob', node, job }),
  delete: (node: string, job: string): Command => ({ type: 'deleteMaintenanceJob', node, job }),
  stop: (node: string): Command => ({ type: 'stopMaintenanceJob', node }),
  revoke: (node: string): Command => ({ type: 'revokeGoExchangeLicence', node }),
};

type ConfirmationKind = keyof typeof confirmableCommandBuilders;

interface MenuContext {
  readonly commands: CommandRunner;
  readonly t: GoExchangeTranslator;
  readonly open: (dialog: ServerDialogRequest) => void;
}

/** Returns why a server's agent is unavailable, or an empty string if it is available. */
export function getAgentUnavailableReason(server: ManagedServer, t: GoExchangeTranslator): string {
  if (isAgentAvailable(server)) return '';
  return t(server.state === 'noAgent' ? 'server.noAgent' : 'server.unreachable', { node: server.id });
}

/** Builds the menu for a tree location and its selected row. */
export function buildActionMenu(
  { server, view }: GoExchangeTreeLocation,
  chosen: string | null,
  { commands, t, open }: MenuContext,
): readonly MenuEntry[] {
  if (server === undefined) return [];
  const node = server.id;
  const row = chosen ?? '';
  const item = (kind: ServerDialogRequest['kind'], reason: string): MenuItem => ({
    id: kind,
    label: t(`menu.${kind}`),
    isDisabled: reason !== '',
    reason,
    onAction: () => open({ kind, node, row }),
  });
  const confirmItem = (kind: ConfirmationKind, reason: string) =>
    item(kind, reason || getRejectionMessage(commands.query(confirmableCommandBuilders[kind](node, row))));
  const unavailableReason = getAgentUnavailableReason(server, t);
  const noSelectionReason = chosen === null ? t('menu.chooseFirst') : '';
  const separator = { id: 'line', kind: 'separator' } as const;
  if (view === 'history') return [item('report', noSelectionReason), confirmItem('stop', unavailableReason)];
  if (view === undefined)
    return [
      item('newJob', unavailableReason),
      confirmItem('stop', unavailableReason),
      separator,
      item('licence', unavailableReason),
      confirmItem('revoke', ''),
    ];
  return [
    item('newJob', unavailableReason),
    separator,
    item('plan', noSelectionReason),
    confirmItem('unplan', noSelectionReason),
    confirmItem('run', noSelectionReason),
    confirmItem('stop', unavailableReason),
    confirmItem('delete', noSelectionReason),
  ];
}
