import type { Translate } from '#i18n';

type PortLabelKind = 'powerSupply' | 'outlet' | 'port' | 'labelled' | 'bay' | 'controller' | 'battery';

/** Patterns that classify a port by its name. The capture group is the label printed beside the port. */
const portPatterns: readonly (readonly [pattern: RegExp, sort: PortLabelKind])[] = [
  [/^psu(\d+)$/, 'powerSupply'],
  [/^out(\d+)$/, 'outlet'],
  [/^(\d+|[a-z]\d)$/, 'port'],
  [/^((?:nic|hba|scsi)\d+)$/, 'labelled'],
  [/^bay(\d+)$/, 'bay'],
  [/^controller([AB])$/, 'controller'],
  [/^(battery)$/, 'battery'],
];

/** The event and rejection fields that can contain a port ID or a part name. */
const portFields: ReadonlySet<string> = new Set(['port', 'from', 'to', 'hit', 'part']);

/**
 * Localizes a port ID or a part name. For example, `NODE1/psu1` is power supply 1 of NODE1. Other strings are
 * returned unchanged.
 */
export function formatPortLabel(id: string, translate: Translate): string {
  const port = /^(.+\/.+)\/cable$/.exec(id)?.[1];
  if (port !== undefined) return translate('values:port.cable', { port: formatPortLabel(port, translate) });
  const [device, name, ...rest] = id.split('/');
  if (device === undefined || name === undefined || rest.length > 0) return id;
  for (const [pattern, kind] of portPatterns) {
    const socket = pattern.exec(name)?.[1];
    if (socket !== undefined)
      return translate(`values:port.${kind}`, { device, socket: socket.toUpperCase() });
  }
  return id;
}

/** Replaces adapter IDs, such as `nic1`, with the labels printed on the server, such as NIC1. */
export const formatAdapterLabel = (text: string): string => text.replace(/\bnic(?=\d+\b)/g, 'NIC');

/** Replaces the port and adapter IDs in the data of an event or rejection with their display labels. */
export function localizePortIds<T extends Readonly<Record<string, string | number | boolean>>>(
  values: T,
  translate: Translate,
): T {
  const localized = Object.entries(values).map(([field, value]) => {
    if (typeof value !== 'string') return [field, value];
    if (field === 'adapter' || field === 'adapters') return [field, formatAdapterLabel(value)];
    return [field, portFields.has(field) ? formatPortLabel(value, translate) : value];
  });
  return Object.fromEntries(localized) as T;
}
