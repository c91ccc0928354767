import type { MailProtocol } from '#domain';
import { mailProtocols } from '#domain/selectors';

export const treeLocationKinds = [
  'root',
  'adminGroups',
  'adminGroup',
  'servers',
  'server',
  'protocols',
  'protocolFolder',
  'protocol',
  'storageGroup',
  'store',
  'mailboxes',
  'recipients',
  'recipientServices',
  'recipientUpdate',
  'routingGroups',
  'routingGroup',
  'members',
  'member',
  'connectors',
  'connector',
  'tools',
  'monitoring',
  'status',
] as const;

export type TreeLocationKind = (typeof treeLocationKinds)[number];

/** Identifies a tree item by its kind and the names on its path. Names that do not apply are empty. */
export interface TreeLocation {
  readonly kind: TreeLocationKind;
  readonly adminGroup: string;
  readonly server: string;
  /** The mail protocol of a protocol item. All other items have the placeholder `smtp`. */
  readonly protocol: MailProtocol;
  readonly storageGroup: string;
  readonly store: string;
  readonly routingGroup: string;
}

/** Separates the parts of a tree node ID. Names in the organization cannot contain this character. */
const ID_SEPARATOR = '|';

/** Creates a tree location, using defaults for the names that are omitted. */
export function createTreeLocation(
  kind: TreeLocationKind,
  names: Partial<Omit<TreeLocation, 'kind'>> = {},
): TreeLocation {
  const none = { adminGroup: '', server: '', storageGroup: '', store: '', routingGroup: '' };
  return { kind, protocol: 'smtp', ...none, ...names };
}

/** Serializes a location as a tree node ID. */
export function toTreeNodeId(place: TreeLocation): string {
  const { kind, adminGroup, server, protocol, storageGroup, store, routingGroup } = place;
  return [kind, adminGroup, server, protocol, storageGroup, store, routingGroup].join(ID_SEPARATOR);
}

/** Parses a tree node ID. An invalid ID yields the root. */
export function parseTreeNodeId(id: string): TreeLocation {
  const [kind, adminGroup = '', server = '', protocol, storageGroup = '', store = '', routingGroup = ''] =
    id.split(ID_SEPARATOR);
  const known = treeLocationKinds.find((one) => one === kind);
  if (known === undefined) return createTreeLocation('root');
  return {
    kind: known,
    adminGroup,
    server,
    protocol: mailProtocols.find((one) => one === protocol) ?? 'smtp',
    storageGroup,
    store,
    routingGroup,
  };
}
