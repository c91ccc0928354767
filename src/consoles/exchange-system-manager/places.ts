import type { MailProtocol } from '#domain';
import { mailProtocols } from '#domain/selectors';

export const placeKinds = [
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

export type PlaceKind = (typeof placeKinds)[number];

/** Identifies a tree item by its kind and the names on its path. Names that do not apply are empty. */
export interface Place {
  readonly kind: PlaceKind;
  readonly adminGroup: string;
  readonly server: string;
  /** Meaningful only for protocol items. */
  readonly protocol: MailProtocol;
  readonly storageGroup: string;
  readonly store: string;
  readonly routingGroup: string;
}

/** Names in the organization cannot contain this character. */
const line = '|';

/** Creates a tree location, using defaults for the names that are omitted. */
export function placeOf(kind: PlaceKind, names: Partial<Omit<Place, 'kind'>> = {}): Place {
  const none = { adminGroup: '', server: '', storageGroup: '', store: '', routingGroup: '' };
  return { kind, protocol: 'smtp', ...none, ...names };
}

/** Serializes a location as a tree node ID. */
export function idOf(place: Place): string {
  const { kind, adminGroup, server, protocol, storageGroup, store, routingGroup } = place;
  return [kind, adminGroup, server, protocol, storageGroup, store, routingGroup].join(line);
}

/** Parses a tree node ID. An invalid ID yields the root. */
export function placeWithId(id: string): Place {
  const [kind, adminGroup = '', server = '', protocol, storageGroup = '', store = '', routingGroup = ''] =
    id.split(line);
  const known = placeKinds.find((one) => one === kind);
  if (known === undefined) return placeOf('root');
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
