import type { MessageTree, Namespace } from '../../src/i18n/resources.ts';

/**
 * The keys that the rack room needs from namespaces that otherwise load on demand. The `room` chunk contains
 * a copy of them. A path also selects the plural forms of its key.
 */
export const roomExcerpts = {
  reasons: ['resourceFailure', 'reason.port', 'reason.plug', 'reason.device', 'reason.scsi', 'reason.part'],
  events: ['pager'],
  debrief: ['clues.daysEarlier'],
} as const satisfies Partial<Record<Namespace, readonly string[]>>;

/** Returns the parts of a message tree that the dotted paths select. */
export function pickMessages(tree: MessageTree, paths: readonly string[]): MessageTree {
  return Object.fromEntries(
    Object.entries(tree).flatMap(([key, value]) => {
      if (paths.includes(key.replace(/_[a-z]+$/, ''))) return [[key, value]];
      const nested = paths.flatMap((path) => (path.startsWith(`${key}.`) ? path.slice(key.length + 1) : []));
      return nested.length === 0 || typeof value === 'string' ? [] : [[key, pickMessages(value, nested)]];
    }),
  );
}
