import type { Command, World } from '#domain';
import { t } from '#i18n';
import { findCommandLines } from '#session';
import { elementBounds, isElementInteractive } from '../messages/page-geometry.ts';
import type { ConsolePath } from './console-path-model.ts';
import { findConsolePath } from './console-paths.ts';
import {
  getConsoleTitle,
  listStartMenuEntries,
  summarizeDialog,
  summarizeLaunch,
  summarizeMenu,
} from './console-summary.ts';
import { describePowerShellLines } from './directions.ts';
import {
  elementText,
  findElementByName,
  findUsableElement,
  type Guidance,
  pointAtControl,
  type Summary,
  simulateRowSelection,
  textGuidance,
} from './guidance.ts';
import { explainField, pointAtField } from './point-at-field.ts';

/** Points at the next console control for a command, or returns null if the command has no console path. */
export function pointInConsole(world: World, command: Command): Guidance | null {
  const path = findConsolePath(world, command);
  if (path === null) return null;
  const option = inOpenList(path);
  if (option !== null) return option;
  const desktop = document.querySelector<HTMLElement>(`.c-desktop[aria-label="${path.node}"]`);
  const menu = findUsableElement('.c-popover [role=menu]');
  if (desktop !== null && menu !== null && desktop.closest('[inert]') !== null)
    return inContextMenu(desktop, menu, path);
  if (desktop === null || !isElementInteractive(desktop))
    return summarized(pointAtScreen(path.node), summarizeLaunch(path));
  const title = getConsoleTitle(path);
  const windows = [...desktop.querySelectorAll<HTMLElement>('.c-window')];
  const window = windows.find((one) => elementText(one.querySelector('.c-titlebar-text')).includes(title));
  if (window === undefined)
    return summarized(inMenus(desktop, listStartMenuEntries(path)), summarizeLaunch(path));
  const task = [...desktop.querySelectorAll<HTMLElement>('.c-taskbar-button')].find((one) =>
    elementText(one).includes(title),
  );
  const isBehind =
    !isElementInteractive(window) || windows.some((one) => one !== window && isAbove(one, window));
  // Clicking the taskbar button of the active window would minimize it.
  if (isBehind && task?.getAttribute('aria-pressed') === 'false')
    return summarized(pointAtControl(task), { what: t('coach:summary.activate', { title }) });
  return inDialog(window, path) ?? summarized(inWindow(window, path), summarizeMenu(path));
}

/** Points at the PowerShell command line for a command, or at the control that opens that server's screen. */
export function pointAtShell(world: World, command: Command): Guidance | null {
  const step = findCommandLines(world, command);
  if (step === null) return null;
  const what = describePowerShellLines(step);
  const input = findUsableElement(`.powershell[data-node="${CSS.escape(step.node)}"] input`);
  if (input !== null) return { what, boxes: [elementBounds(input)], element: input };
  return { ...(pointAtScreen(step.node) ?? textGuidance(what)), what };
}

/** Adds a default summary. If the control was not found, the summary is the only instruction. */
const summarized = (guidance: Guidance | null, summary: Summary): Guidance => ({
  summary,
  ...(guidance ?? { ...textGuidance(summary.what), isVague: true }),
});

/** Points at the option to choose in an open drop-down list, which makes the rest of the page inert. */
function inOpenList(path: ConsolePath): Guidance | null {
  const options = [...document.querySelectorAll<HTMLElement>('.c-drop-list [role=option]')].filter(
    isElementInteractive,
  );
  for (const option of options) {
    const field = path.fields?.find((one) => one.kind === 'choice' && one.value === elementText(option));
    if (field !== undefined) return explainField(pointAtControl(option), path, field);
  }
  return null;
}

/**
 * Points at the command in an open context menu, which makes the page inert. Asks the trainee to close the
 * menu if it lacks the command or belongs to another item.
 */
function inContextMenu(desktop: HTMLElement, menu: HTMLElement, path: ConsolePath): Guidance {
  const chosen = [...desktop.querySelectorAll<HTMLElement>('.c-window [aria-selected=true]')];
  const isExpected = chosen.some((line) => firstText(line) === path.select?.at(-1));
  const leave = () => menu.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', bubbles: true }));
  return (
    (isExpected ? inMenus(desktop, path.menu ?? []) : null) ?? {
      what: t('coach:escape'),
      boxes: [elementBounds(menu)],
      element: menu,
      perform: leave,
    }
  );
}

/** Points at whichever visible control opens the server's screen. */
function pointAtScreen(node: string): Guidance | null {
  const screen =
    findElementByName(document, '.screen-button[aria-pressed=false]', t('room:kvm.open', { node })) ??
    findUsableElement('.kvm-logon button[data-default]') ??
    findUsableElement('.tabs .tab:nth-child(3):not([aria-current])') ??
    findElementByName(document, '.wiring-panel button', t('room:wiring.screenNamed', { device: node }));
  return screen === null ? null : pointAtControl(screen);
}

/** Points into the window's topmost dialog or its wizard, if it has one. */
function inDialog(window: HTMLElement, path: ConsolePath): Guidance | null {
  const dialogs = [...window.querySelectorAll<HTMLElement>('.c-dialog')].filter(isElementInteractive);
  const dialog = dialogs.at(-1) ?? window.querySelector<HTMLElement>('.c-wizard-window');
  if (dialog === null) return null;
  const answer = [...dialog.querySelectorAll<HTMLElement>('button[data-default]')].find(isElementInteractive);
  const title = elementText(dialog.querySelector('.c-titlebar-text'));
  if (title === path.connectDialog && answer !== undefined)
    return summarized(pointAtControl(answer), { what: t('coach:summary.connectCluster') });
  const isExpected = dialogs.length === 0 || path.dialogs.includes(title);
  const others = [...dialog.querySelectorAll<HTMLElement>('.c-dialog-buttons button')].filter(
    isElementInteractive,
  );
  // A message box may have a single Close button and no default button.
  const main = answer ?? (others.length === 1 ? others[0] : undefined);
  const confirm = (button: HTMLElement | undefined) =>
    summarized(
      button === undefined || isDisabled(button) ? null : pointAtControl(button),
      summarizeDialog(path),
    );
  if (path.question !== undefined && elementText(dialog).includes(path.question))
    return confirm(
      others.find((one) => [t('ui:button.yes'), t('ui:button.ok')].some((name) => name === elementText(one))),
    );
  // An unrelated dialog is open. Close it if it is a message, and cancel it otherwise.
  if (!isExpected) {
    const leave = others.find((one) => one !== main && !isDisabled(one)) ?? main;
    return leave === undefined
      ? null
      : { ...pointAtControl(leave), summary: { what: t('coach:summary.close') } };
  }
  return pointAtField(dialog, path) ?? confirm(main);
}

const isDisabled = (button: HTMLElement): boolean =>
  button.hasAttribute('disabled') || button.getAttribute('aria-disabled') === 'true';

const isSelected = (line: HTMLElement): boolean => line.getAttribute('aria-selected') === 'true';

function pointAtRow(line: HTMLElement): Guidance {
  const name = firstText(line);
  const guidance = { ...pointAtControl(line, name), perform: () => simulateRowSelection(line) };
  // A tap opens a list item instead of selecting it, so touch users need its context menu.
  if (!matchMedia('(pointer: coarse)').matches || !line.matches('[role=row]:not(.c-tree *)')) return guidance;
  const what = t('coach:longPress', { name });
  return { ...guidance, what, summary: { what } };
}

function pointAtToggle(line: HTMLElement): Guidance {
  const what = t('coach:expand', { name: firstText(line) });
  const toggle = line.querySelector<HTMLElement>('.c-tree-toggle') ?? line;
  return { ...pointAtControl(toggle), element: line, what, summary: { what } };
}

/** Points at the item to select, and then at the menu command. */
function inWindow(window: HTMLElement, path: ConsolePath): Guidance | null {
  const { expand = [], select = [], menu = [] } = path;
  const lines = [...window.querySelectorAll<HTMLElement>('[role=row], [role=option]')].filter(
    isElementInteractive,
  );
  const collapsed = lines.find((line) => line.ariaExpanded === 'false' && expand.includes(firstText(line)));
  if (collapsed !== undefined) return pointAtToggle(collapsed);
  // Prefer the tree, because the details pane can list the same folder.
  const isInTree = (line: HTMLElement) => line.closest('.c-tree') !== null;
  const found = select.map((name, index) => {
    const matches = lines.filter((line) => firstText(line) === name);
    return index === 0 ? (matches.find(isInTree) ?? matches[0]) : matches.find((line) => !isInTree(line));
  });
  const deepest = found.findLastIndex((line) => line !== undefined);
  const line = found[deepest];
  if (line !== undefined && !isSelected(line)) return pointAtRow(line);
  const listed = lines.find((one) => !isInTree(one) && isSelected(one));
  const parent = lines.find((one) => isInTree(one) && firstText(one) === path.parentFolder);
  if (line !== undefined && listed !== undefined && listed !== line && parent !== undefined)
    return pointAtRow(parent);
  // The list may not have rendered yet.
  return deepest === select.length - 1 ? inMenus(window, menu) : null;
}

/** Points at the deepest visible entry of a menu path. */
function inMenus(root: HTMLElement, entries: readonly string[]): Guidance | null {
  const [bar, ...inside] = entries;
  const open = [...document.querySelectorAll<HTMLElement>('.c-popover [role^=menuitem]')].filter(
    isElementInteractive,
  );
  for (const name of inside.toReversed()) {
    const entry = open.find((one) => elementText(one.querySelector('.c-menu-label')) === name);
    if (entry !== undefined) return isDisabled(entry) ? null : pointAtControl(entry, name);
  }
  const all = [...root.querySelectorAll<HTMLElement>('.c-menubar-item, .c-start-button')].filter(
    isElementInteractive,
  );
  const start = all.find((one) => elementText(one) === bar);
  return start === undefined ? null : pointAtControl(start);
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
