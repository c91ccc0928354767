import type { Command, World } from '#domain';
import { t } from '#i18n';
import { type ConsolePath, findConsolePath, startMenuFolders } from './console-paths.ts';
import {
  elementBounds,
  elementText,
  findElementByName,
  type Guidance,
  isElementInteractive,
  pointAtControl,
  simulateRowSelection,
  statusGuidance,
} from './guidance.ts';
import { pointAtField } from './point-at-field.ts';

/** Points at the next console control for a command, or returns null if it cannot be found. */
export function pointInConsole(world: World, command: Command): Guidance | null {
  const path = findConsolePath(world, command);
  if (path === null) return null;
  const option = inOpenList(path);
  if (option !== null) return option;
  const desktop = document.querySelector<HTMLElement>(`.c-desktop[aria-label="${path.node}"]`);
  const menu = [...document.querySelectorAll<HTMLElement>('.c-popover [role=menu]')].find(
    isElementInteractive,
  );
  if (desktop !== null && menu !== undefined && desktop.closest('[inert]') !== null)
    return inContextMenu(desktop, menu, path);
  if (desktop === null || !isElementInteractive(desktop)) return pointAtScreen(path.node);
  const title = t(`consoles-cluadmin:desktop.console.${path.console}`);
  const windows = [...desktop.querySelectorAll<HTMLElement>('.c-window')];
  const window = windows.find((one) => elementText(one.querySelector('.c-titlebar-text')).includes(title));
  if (window === undefined)
    return inMenus(desktop, startMenuPath(path, title), t(`coach:console.${path.console}`));
  const task = [...desktop.querySelectorAll<HTMLElement>('.c-taskbar-button')].find((one) =>
    elementText(one).includes(title),
  );
  const isBehind =
    !isElementInteractive(window) || windows.some((one) => one !== window && isAbove(one, window));
  // Clicking the taskbar button of the active window would minimize it.
  if (isBehind && task?.getAttribute('aria-pressed') === 'false')
    return pointAtControl(task, t('coach:navigation.activate', { title }));
  return inDialog(window, path) ?? inWindow(window, path);
}

/** Points at the option to choose in an open drop-down list, which makes the rest of the page inert. */
function inOpenList({ fields = [] }: ConsolePath): Guidance | null {
  const options = [...document.querySelectorAll<HTMLElement>('.c-drop-list [role=option]')].filter(
    isElementInteractive,
  );
  for (const option of options) {
    const field = fields.find((one) => one.kind === 'choice' && one.value === elementText(option));
    if (field !== undefined) return pointAtControl(option, field.why);
  }
  return null;
}

/**
 * Points at the command in an open context menu, which makes the page inert. Asks the trainee to close the
 * menu if it lacks the command or belongs to another item.
 */
function inContextMenu(
  desktop: HTMLElement,
  menu: HTMLElement,
  { select = [], menu: entries = [], why }: ConsolePath,
): Guidance {
  const chosen = [...desktop.querySelectorAll<HTMLElement>('.c-window [aria-selected=true]')];
  const isExpected = chosen.some((line) => firstText(line) === select.at(-1));
  const leave = () => menu.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', bubbles: true }));
  return (
    (isExpected ? inMenus(desktop, entries, why) : null) ?? {
      what: t('coach:escape'),
      why: t('coach:why.other'),
      boxes: [elementBounds(menu)],
      element: menu,
      perform: leave,
    }
  );
}

/** Points at whichever visible control opens the server's screen. */
function pointAtScreen(node: string): Guidance | null {
  const logon = document.querySelector<HTMLElement>('.kvm-logon');
  const button = logon?.querySelector<HTMLElement>('.c-dialog button[data-default], button[data-default]');
  if (button && isElementInteractive(button)) return pointAtControl(button, t('coach:navigation.logon'));
  const screen =
    findElementByName(document, '.kvm-servers button[aria-pressed=false]', node) ??
    findElementByName(document, '.screens button[aria-pressed=false]', t('room:kvm.open', { node })) ??
    [...document.querySelectorAll<HTMLElement>('.tabs .tab:nth-child(3):not([aria-current])')].find(
      isElementInteractive,
    ) ??
    findElementByName(document, '.wiring-panel button', t('room:wiring.screenNamed', { device: node }));
  return screen ? pointAtControl(screen, t('coach:navigation.screen', { node })) : null;
}

function startMenuPath({ console }: ConsolePath, title: string): readonly string[] {
  const folder = t(`consoles-cluadmin:desktop.folder.${startMenuFolders[console]}`);
  const entry = console === 'exchange-setup' ? t('consoles-cluadmin:desktop.setup') : title;
  return [t('ui:taskbar.start'), folder, entry];
}

/** Points into the window's topmost dialog or its wizard, if it has one. */
function inDialog(window: HTMLElement, path: ConsolePath): Guidance | null {
  const dialogs = [...window.querySelectorAll<HTMLElement>('.c-dialog')].filter(isElementInteractive);
  const dialog = dialogs.at(-1) ?? window.querySelector<HTMLElement>('.c-wizard-window');
  if (dialog === null) return null;
  const answer = [...dialog.querySelectorAll<HTMLElement>('button[data-default]')].find(isElementInteractive);
  const title = elementText(dialog.querySelector('.c-titlebar-text'));
  const isExpected = dialogs.length === 0 || path.dialogs.includes(title);
  const others = [...dialog.querySelectorAll<HTMLElement>('.c-dialog-buttons button')].filter(
    isElementInteractive,
  );
  // A message box may have a single Close button and no default button.
  const main = answer ?? (others.length === 1 ? others[0] : undefined);
  if (path.question !== undefined && elementText(dialog).includes(path.question)) {
    const yes = others.find((one) => elementText(one) === t('ui:button.yes'));
    return yes === undefined ? null : pointAtControl(yes, path.why);
  }
  // An unrelated dialog is open. Close it if it is a message, and cancel it otherwise.
  if (!isExpected && (others.length > 1 || answer === undefined)) {
    const leave = others.find((one) => one !== main && !isDisabled(one)) ?? main;
    if (leave === undefined) return null;
    return pointAtControl(leave, t(leave === main ? 'coach:why.result' : 'coach:why.other'));
  }
  const field = pointAtField(dialog, path.fields ?? []);
  if (field !== null) return field;
  if (main === undefined) return null;
  if (isDisabled(main))
    return dialog.querySelector('[role=progressbar]') === null ? null : statusGuidance('busy');
  return pointAtControl(main, path.notes?.[title] ?? confirmationReason(dialog, title) ?? path.why);
}

/** Explains why a dialog or wizard page is ready to be confirmed. */
function confirmationReason(dialog: HTMLElement, title: string): string | null {
  if (elementText(dialog).includes(t('consoles-cluadmin:analysis.result.warning')))
    return t('coach:why.warned');
  const page = elementText(dialog.querySelector('.c-wizard-title'));
  if (page !== '') return t('coach:navigation.page', { page });
  return title === '' ? null : t('coach:navigation.confirm', { title });
}

const isDisabled = (button: HTMLElement): boolean =>
  button.hasAttribute('disabled') || button.getAttribute('aria-disabled') === 'true';

const isSelected = (line: HTMLElement): boolean => line.getAttribute('aria-selected') === 'true';

const pointAtRow = (line: HTMLElement, why: string): Guidance => ({
  ...pointAtControl(line, why, firstText(line)),
  perform: () => simulateRowSelection(line),
});

/** Points at the item to select, and then at the menu command. */
function inWindow(window: HTMLElement, path: ConsolePath): Guidance | null {
  const { select = [], menu = [], why } = path;
  const lines = [...window.querySelectorAll<HTMLElement>('[role=row], [role=option]')].filter(
    isElementInteractive,
  );
  // Prefer the tree, because the details pane can list the same folder.
  const isInTree = (line: HTMLElement) => line.closest('.c-tree') !== null;
  const found = select.map((name, index) => {
    const matches = lines.filter((line) => firstText(line) === name);
    return index === 0 ? (matches.find(isInTree) ?? matches[0]) : matches.find((line) => !isInTree(line));
  });
  const deepest = found.findLastIndex((line) => line !== undefined);
  const line = found[deepest];
  if (line !== undefined && !isSelected(line))
    return pointAtRow(line, t('coach:navigation.select', { name: firstText(line) }));
  const listed = lines.find((one) => !isInTree(one) && isSelected(one));
  const parent = lines.find((one) => isInTree(one) && firstText(one) === path.parentFolder);
  if (line !== undefined && listed !== undefined && listed !== line && parent !== undefined)
    return pointAtRow(
      parent,
      t('coach:navigation.deselect', { name: firstText(listed), group: firstText(line) }),
    );
  // The list may not have rendered yet.
  return deepest === select.length - 1 ? inMenus(window, menu, why) : null;
}

/** Points at the deepest visible entry of a menu path. */
function inMenus(root: HTMLElement, entries: readonly string[], why: string): Guidance | null {
  const [bar, ...inside] = entries;
  const reasonFor = (menu: string): string => {
    const item = entries[entries.lastIndexOf(menu) + 1];
    return item === undefined ? why : t('coach:navigation.menu', { menu, item });
  };
  const open = [...document.querySelectorAll<HTMLElement>('.c-popover [role^=menuitem]')].filter(
    isElementInteractive,
  );
  for (const name of inside.toReversed()) {
    const entry = open.find((one) => elementText(one.querySelector('.c-menu-label')) === name);
    if (entry !== undefined) return isDisabled(entry) ? null : pointAtControl(entry, reasonFor(name), name);
  }
  const all = [...root.querySelectorAll<HTMLElement>('.c-menubar-item, .c-start-button')].filter(
    isElementInteractive,
  );
  const start = all.find((one) => elementText(one) === bar);
  return start === undefined ? null : pointAtControl(start, reasonFor(elementText(start)));
}

/** Returns the text of a row's first non-empty cell. */
function firstText(line: HTMLElement): string {
  const own = line.querySelector('.c-tree-label, [role=rowheader], .c-option-label');
  if (own !== null) return elementText(own);
  const leaf = [...line.querySelectorAll('*')].find(
    (one) => one.childElementCount === 0 && elementText(one) !== '',
  );
  return elementText(leaf ?? line);
}

function isAbove(one: HTMLElement, other: HTMLElement): boolean {
  if (!isElementInteractive(one) || Number(one.style.zIndex) < Number(other.style.zIndex)) return false;
  const [a, b] = [one.getBoundingClientRect(), other.getBoundingClientRect()];
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}
