import type { Command, ComputerNode, World } from '#domain';
import type { MenuEntry, MenuItem } from '#ui';
import { reasonText } from '../shared/reason-text.ts';
import type { Commands } from '../shared/use-commands.tsx';
import type { Place } from './places.ts';
import { answers, type Server } from './servers.ts';
import type { Words } from './words.ts';

/** Identifies the open dialog and its server. `row` identifies the job or history entry. */
export interface OpenDialog {
  readonly kind: 'newJob' | 'plan' | 'licence' | 'report' | Question;
  readonly node: string;
  readonly row: string;
}

/** Props shared by all GOexchange dialogs. */
export interface ServerDialogProps {
  readonly world: World;
  readonly computer: ComputerNode;
  readonly row: string;
  readonly commands: Commands;
  readonly onClose: () => void;
}

/** Builders for the commands that need confirmation. */
export const questions = {
  run: (node: string, job: string): Command => ({ type: 'runMaintenanceJob', node, job }),
  unplan: (node: string, job: string): Command => ({ type: 'unplanMaintenanceJob', node, job }),
  delete: (node: string, job: string): Command => ({ type: 'deleteMaintenanceJob', node, job }),
  stop: (node: string): Command => ({ type: 'stopMaintenanceJob', node }),
  revoke: (node: string): Command => ({ type: 'revokeGoExchangeLicence', node }),
};

type Question = keyof typeof questions;

interface MenuTools {
  readonly commands: Commands;
  readonly t: Words;
  readonly open: (dialog: OpenDialog) => void;
}

/** Returns why a server's agent is unavailable, or an empty string if it is available. */
export function silence(server: Server, t: Words): string {
  if (answers(server)) return '';
  return t(server.state === 'noAgent' ? 'server.noAgent' : 'server.unreachable', { node: server.id });
}

/** Builds the menu for a tree location and its selected row. */
export function menuAt(
  { server, view }: Place,
  chosen: string | null,
  { commands, t, open }: MenuTools,
): readonly MenuEntry[] {
  if (server === undefined) return [];
  const node = server.id;
  const row = chosen ?? '';
  const item = (kind: OpenDialog['kind'], reason: string): MenuItem => ({
    id: kind,
    label: t(`menu.${kind}`),
    isDisabled: reason !== '',
    reason,
    onAction: () => open({ kind, node, row }),
  });
  const asked = (kind: Question, reason: string) =>
    item(kind, reason || reasonText(commands.query(questions[kind](node, row))));
  const silent = silence(server, t);
  const unchosen = chosen === null ? t('menu.chooseFirst') : '';
  const line = { id: 'line', kind: 'separator' } as const;
  if (view === 'history') return [item('report', unchosen), asked('stop', silent)];
  if (view === undefined)
    return [
      item('newJob', silent),
      asked('stop', silent),
      line,
      item('licence', silent),
      asked('revoke', ''),
    ];
  return [
    item('newJob', silent),
    line,
    item('plan', unchosen),
    asked('unplan', unchosen),
    asked('run', unchosen),
    asked('stop', silent),
    asked('delete', unchosen),
  ];
}
