import type { Translate } from '#i18n';

type PortSort = 'powerSupply' | 'outlet' | 'port' | 'labelled';

/** Patterns that classify a port by its name. The capture group is the label printed beside the port. */
const sorts: readonly (readonly [pattern: RegExp, sort: PortSort])[] = [
  [/^psu(\d+)$/, 'powerSupply'],
  [/^out(\d+)$/, 'outlet'],
  [/^(\d+|[a-z]\d)$/, 'port'],
  [/^((?:nic|hba|scsi)\d+)$/, 'labelled'],
];

/** The event and rejection fields that can contain a port ID. */
const portFields: ReadonlySet<string> = new Set(['port', 'from', 'to', 'hit']);

/**
 * Localizes a port ID. For example, `NODE1/psu1` is power supply 1 on NODE1. Other strings are returned
 * unchanged.
 */
export function portWords(id: string, translate: Translate): string {
  const [device, name, ...rest] = id.split('/');
  if (device === undefined || name === undefined || rest.length > 0) return id;
  for (const [pattern, sort] of sorts) {
    const socket = pattern.exec(name)?.[1];
    if (socket !== undefined)
      return translate(`events:value.port.${sort}`, { device, socket: socket.toUpperCase() });
  }
  return id;
}

/** Replaces adapter IDs, such as `nic1`, with the labels printed on the server, such as NIC1. */
export const formatAdapterLabel = (text: string): string => text.replace(/\bnic(?=\d+\b)/g, 'NIC');

/** Localizes every port ID in the data of an event or rejection reason. */
export function withPortWords<T extends Readonly<Record<string, string | number | boolean>>>(
  values: T,
  translate: Translate,
): T {
  const worded = Object.entries(values).map(([field, value]) => {
    if (typeof value !== 'string') return [field, value];
    if (field === 'adapter' || field === 'adapters') return [field, formatAdapterLabel(value)];
    return [field, portFields.has(field) ? portWords(value, translate) : value];
  });
  return Object.fromEntries(worded) as T;
}
