import type { ConsoleId } from '#levels';

/** A control to set in a dialog, identified by its label. It is skipped if it already has the right value. */
type Control =
  | {
      readonly kind: 'text';
      readonly label: string;
      readonly value: string;
      /** The wizard page title, for labels that appear on several pages. */
      readonly page?: string;
    }
  | { readonly kind: 'address'; readonly label: string; readonly value: string }
  | { readonly kind: 'choice'; readonly label: string; readonly value: string }
  | { readonly kind: 'radio'; readonly label: string }
  | { readonly kind: 'box'; readonly label: string; readonly isOn: boolean }
  /** An item to move from the left list to the right list. */
  | { readonly kind: 'take'; readonly label: string; readonly value: string }
  | { readonly kind: 'tab'; readonly label: string }
  /** A list to put into this order with its Move Up button. */
  | { readonly kind: 'order'; readonly label: string; readonly values: readonly string[] }
  /** A read-only list whose button opens a child dialog. It is skipped once the list has these values. */
  | {
      readonly kind: 'modify';
      readonly label: string;
      readonly button: string;
      readonly values: readonly string[];
    }
  /** Text to type and then add to a list with a button. */
  | { readonly kind: 'add'; readonly label: string; readonly value: string; readonly button: string }
  /** A list item whose button opens a child dialog. It is skipped once the parent dialog shows the value. */
  | { readonly kind: 'open'; readonly line: string; readonly button: string; readonly value: string };

/** A dialog control that the coach asks the trainee to set, and the reason for its value, if it has its own. */
export type GuidedField = Control & { readonly why?: string | undefined };

/** The Start menu folder of each console. The consoles' own registry loads only when a screen opens. */
export const startMenuFolderByConsole = {
  'cluster-log': 'accessories',
  'command-prompt': 'accessories',
  powershell: 'accessories',
  'task-manager': 'accessories',
  'cluster-administrator': 'administrativeTools',
  'cluster-recovery': 'administrativeTools',
  'computer-management': 'administrativeTools',
  'disk-management': 'administrativeTools',
  dns: 'administrativeTools',
  'event-viewer': 'administrativeTools',
  'failover-cluster-manager': 'administrativeTools',
  'group-policy': 'administrativeTools',
  'iis-manager': 'administrativeTools',
  'local-security-policy': 'administrativeTools',
  'nlb-manager': 'administrativeTools',
  services: 'administrativeTools',
  'switch-and-router': 'administrativeTools',
  'users-and-computers': 'administrativeTools',
  'add-remove-programs': 'controlPanel',
  'date-and-time': 'controlPanel',
  'iscsi-initiator': 'controlPanel',
  'network-connections': 'controlPanel',
  'system-properties': 'controlPanel',
  'windows-components': 'controlPanel',
  'exchange-service-pack': 'exchangeCd',
  'exchange-setup': 'exchangeCd',
  goexchange: 'goexchange',
  'goexchange-setup': 'goexchange',
  'exchange-system-manager': 'microsoftExchange',
  backup: 'systemTools',
  'service-pack': 'windowsCd',
  'windows-setup': 'windowsCd',
} as const satisfies Record<ConsoleId, string>;

/** The navigation steps that issue a command from a server's desktop. */
export interface ConsolePath {
  readonly node: string;
  readonly console: ConsoleId;
  /** The reason for the values in `fields`, if the command's own reason does not cover them. */
  readonly valuesReason?: string | undefined;
  /** The title of a dialog that precedes the path and only needs to be confirmed. */
  readonly connectDialog?: string;
  /** Tree items to expand first, in order. */
  readonly expand?: readonly string[];
  /** Tree and list items to select, in order. */
  readonly select?: readonly string[];
  /** A folder to select first if a selected list item would receive the command instead of the tree item. */
  readonly parentFolder?: string;
  /** The menu bar item, followed by the commands to choose. */
  readonly menu?: readonly string[];
  /** The titles of the dialogs that are expected along this path. */
  readonly dialogs: readonly string[];
  readonly fields?: readonly GuidedField[];
  /** Text that identifies a confirmation prompt to answer with Yes or OK. */
  readonly question?: string;
}
