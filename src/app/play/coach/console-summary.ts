import { t } from '#i18n';
import { type ConsolePath, type GuidedField, startMenuFolderByConsole } from './console-path-model.ts';
import type { GuidedValue, Summary } from './guidance.ts';

type ConsoleOnNode = Pick<ConsolePath, 'node' | 'console'>;

export const getConsoleTitle = ({ console }: Pick<ConsolePath, 'console'>): string =>
  t(`consoles-cluadmin:desktop.console.${console}`);

/** The folders that lead to each Start menu folder that is not at the top level. */
const parentFolders = {
  accessories: ['allPrograms'],
  systemTools: ['allPrograms', 'accessories'],
  microsoftExchange: ['allPrograms'],
  goexchange: ['allPrograms'],
} as const;

export function listStartMenuEntries(path: ConsoleOnNode): readonly string[] {
  const folder = startMenuFolderByConsole[path.console];
  const parents = folder in parentFolders ? parentFolders[folder as keyof typeof parentFolders] : [];
  const isSetup = path.console === 'exchange-setup' || path.console === 'windows-setup';
  return [
    t('ui:taskbar.start'),
    ...[...parents, folder].map((id) => t(`consoles-cluadmin:desktop.folder.${id}`)),
    isSetup ? t('consoles-cluadmin:desktop.setup') : getConsoleTitle(path),
  ];
}

/** Removes a trailing colon. Use it for field labels only: the colon in a drive name is significant. */
export const withoutColon = (label: string): string => label.replace(/:$/, '');

const formatPath = (entries: readonly string[]): string =>
  entries.map((name) => t('coach:quoted', { name: name.replace(/\.\.\.$/, '') })).join(' > ');

/** Summarizes the way from anywhere in the game to the console. */
export const summarizeLaunch = (path: ConsoleOnNode): Summary => ({
  what: t(
    path.console === 'failover-cluster-manager' ? 'coach:summary.openManager' : 'coach:summary.launch',
    {
      node: path.node,
      path: formatPath(listStartMenuEntries(path)),
    },
  ),
});

/** Summarizes the way from the console's window to the command. */
export const summarizeMenu = ({ expand = [], select = [], menu = [] }: ConsolePath): Summary => ({
  what: t('coach:summary.menu', { item: formatPath([...expand, ...select]), path: formatPath(menu) }),
});

function toValue(field: GuidedField, fields: readonly GuidedField[]): Omit<GuidedValue, 'isCurrent'> | null {
  if (field.kind === 'open' || field.kind === 'modify' || field.kind === 'tab') return null;
  if (field.kind === 'order') return { label: field.label, value: field.values.join(', ') };
  // Two wizard pages can have a field with the same label.
  const isRepeated = fields.find((one) => 'label' in one && one.label === field.label) !== field;
  const page = isRepeated && field.kind === 'text' ? field.page : undefined;
  const label = withoutColon(field.label) + (page === undefined ? '' : ` (${page})`);
  if (field.kind === 'take') return { label, value: t('coach:summary.added', { name: field.value }) };
  if (field.kind === 'radio') return { label, value: t('coach:summary.selected') };
  if (field.kind === 'box')
    return { label, value: t(field.isOn ? 'coach:summary.selected' : 'coach:summary.cleared') };
  return { label, value: field.value || t('coach:summary.empty') };
}

/** Summarizes a dialog box or wizard with all of its values. `current` is the highlighted field. */
export function summarizeDialog(path: ConsolePath, current?: GuidedField): Summary {
  const { fields = [], valuesReason } = path;
  if (fields.length === 0) return { what: t('coach:summary.confirm') };
  const child = fields.find((field) => field.kind === 'open');
  return {
    what: child ? t('coach:summary.childValues', { name: child.line }) : t('coach:summary.values'),
    values: fields.flatMap((field) => {
      const value = toValue(field, fields);
      return value === null ? [] : { ...value, isCurrent: field === current };
    }),
    ...(valuesReason !== undefined && { why: valuesReason }),
  };
}
