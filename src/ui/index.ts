// The Windows Classic controls of the consoles, and what they share with the shell. The shell's own controls
// are in src/app/shell/controls.

export { AriaLocaleProvider } from './aria-locale-provider.tsx';
export { classNames } from './class-names.ts';
export { CheckTree, type CheckTreeProps } from './collection/check-tree.tsx';
export { findRowKey } from './collection/find-row-key.ts';
export { type ListColumn, type ListSort, type RowIcon, sortRows } from './collection/list-model.ts';
export { ListView, type ListViewProps } from './collection/list-view.tsx';
export { LogLineList, type LogLineListProps, type TextLine } from './collection/log-line-list.tsx';
export {
  TaskList,
  type TaskListItem,
  type TaskListProps,
  type TaskStatus,
  worstStatus,
} from './collection/task-list.tsx';
export { findTreeNode, listBranchIds, type TreeNode } from './collection/tree-model.ts';
export { TreeView, type TreeViewProps } from './collection/tree-view.tsx';
export { CrashBoundary, type CrashBoundaryProps } from './crash/crash-boundary.tsx';
export { type LazyView, lazyView } from './crash/lazy-view.tsx';
export { ReportProblemContext } from './crash/report-problem-context.ts';
export { Dialog, type DialogProps } from './dialog/dialog.tsx';
export { FormDialog, type FormDialogProps } from './dialog/form-dialog.tsx';
export {
  MessageBox,
  type MessageBoxProps,
  type MessageButton,
  type MessageKind,
} from './dialog/message-box.tsx';
export { PropertySheet, type PropertySheetProps } from './dialog/property-sheet.tsx';
export { Wizard, type WizardProps } from './dialog/wizard.tsx';
export { WizardError } from './dialog/wizard-error.tsx';
export { findAdjacentPage, type WizardPage } from './dialog/wizard-model.ts';
export { Button, type ButtonProps } from './fields/button.tsx';
export { CheckBox, type CheckBoxProps } from './fields/check-box.tsx';
export { ComboBox, type ComboBoxProps } from './fields/combo-box.tsx';
export { DualListBox, type DualListBoxProps } from './fields/dual-list-box.tsx';
export type { FieldProps } from './fields/field-props.ts';
export { isCompleteIp } from './fields/ip-address.ts';
export { IpAddressField, type IpAddressFieldProps } from './fields/ip-address-field.tsx';
export { ListBox, type ListBoxProps } from './fields/list-box.tsx';
export { NumberField, type NumberFieldProps } from './fields/number-field.tsx';
export type { Option } from './fields/options.tsx';
export { ProgressBar, type ProgressBarProps } from './fields/progress-bar.tsx';
export { RadioGroup, type RadioGroupProps } from './fields/radio-group.tsx';
export { Select, type SelectProps } from './fields/select.tsx';
export { PasswordField, TextField, type TextFieldProps } from './fields/text-field.tsx';
export { Icon, type IconName, type IconOverlayName, type IconProps } from './icon/icon.tsx';
export { ConsoleFrame, type ConsoleFrameProps } from './layout/console-frame.tsx';
export { GroupBox, type GroupBoxProps } from './layout/group-box.tsx';
export { SplitPane, type SplitPaneProps } from './layout/split-pane.tsx';
export { StatusBar, type StatusBarProps } from './layout/status-bar.tsx';
export { type PropertyTab, TabPages, type TabPagesProps } from './layout/tab-pages.tsx';
export { ToolBar, type ToolBarItem, type ToolBarProps } from './layout/tool-bar.tsx';
export { ActionPane } from './menu/action-pane.tsx';
export { ContextMenuArea, type ContextMenuAreaProps } from './menu/context-menu-area.tsx';
export { MenuBar, type MenuBarProps } from './menu/menu-bar.tsx';
export { isSeparator, type MenuEntry, type MenuItem, type MenuSeparator } from './menu/menu-model.ts';
export { StartMenu, type StartMenuProps } from './menu/start-menu.tsx';
export { type ContextMenuHandle, useContextMenu } from './menu/use-context-menu.tsx';
export {
  RetainedScope,
  RetainedStateStore,
  type RetainedValue,
  useRetainedState,
} from './retained-state.tsx';
export {
  type Appearance,
  applyAppearance,
  defaultAppearance,
  isMotionReduced,
  type ThemeChoice,
} from './theme/apply-theme.ts';
export { useMinWidth } from './use-min-width.ts';
export { useNarrowScreen } from './use-narrow-screen.ts';
export { useResizeObserver } from './use-resize-observer.ts';
export { useTranslator } from './use-text.ts';
export { VisuallyHidden } from './visually-hidden.tsx';
export {
  Desktop,
  type DesktopIcon,
  type DesktopProps,
  type WindowDefinition,
} from './window/desktop.tsx';
export { Taskbar, type TaskbarProps, type TaskbarWindow } from './window/taskbar.tsx';
export { flashLists, useRefreshFlash } from './window/use-refresh-flash.ts';
export {
  findOpenWindow,
  useWindowManager,
  type WindowActions,
  type WindowManager,
} from './window/use-window-manager.ts';
export { useWindowShortcuts, type WindowShortcuts } from './window/use-window-shortcuts.ts';
export { useCloseWindow, useSetWindowTitle } from './window/window-context.ts';
export {
  INITIAL_WINDOW_MANAGER_STATE,
  type OpenWindowOptions,
  type WindowManagerState,
  windowReducer,
} from './window/window-reducer.ts';
