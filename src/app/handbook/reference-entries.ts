import { listProgramDescriptions, windowsErrorCodes } from '#consoles';
import { describeWindowsEvent, explainWindowsEvent, listReferencedEvents } from '#content';
import type { Resources, Translate } from '#i18n';
import { getPageForHelpTopic } from './links.ts';
import type { PageId } from './pages.ts';

/** An event, command or error code that a page explains. Entries are generated from the simulator's lists. */
export interface ReferenceEntry {
  /** The IDs or names under which search finds the entry. */
  readonly names: readonly string[];
  readonly heading: string;
  readonly text: string;
  /** A command's syntax help. */
  readonly syntax?: string;
}

/** Returns the events that link to a page, each with its meaning and the recommended action. */
export function listEventEntries(page: PageId, translate: Translate): readonly ReferenceEntry[] {
  return listReferencedEvents()
    .filter(({ key }) => getPageForHelpTopic({ kind: 'event', id: key }) === page)
    .map(({ key, source, eventId }) => {
      const { title = '', advice = '' } =
        describeWindowsEvent({ source, eventId, params: {} }, translate) ?? {};
      const meaning = explainWindowsEvent(source, eventId, translate);
      return { names: [String(eventId), key], heading: `${key}: ${title}`, text: `${meaning} ${advice}` };
    });
}

/** Returns the commands or error codes of a reference page. Other pages have none. */
export function listReferenceEntries(page: PageId, translate: Translate): readonly ReferenceEntry[] {
  const hasMessage = (key: string) => translate(key, { defaultValue: '' }) !== '';
  if (page === 'commands')
    return listProgramDescriptions(hasMessage).map(({ names, summary, syntax }) => ({
      names: names.flatMap((name) => [name, `${name}.exe`]),
      heading: names.join(', '),
      text: translate(summary, {}),
      ...(syntax.length === 0 ? {} : { syntax: syntax.map((key) => translate(key, {})).join('\n\n') }),
    }));
  if (page !== 'error-codes') return [];
  return windowsErrorCodes.map((code) => {
    const hex = code.toString(16);
    return {
      names: [String(code), `0x${hex}`, `0x${hex.padStart(8, '0')}`, `0x8007${hex.padStart(4, '0')}`],
      heading: `${code} (0x${hex})`,
      text: translate(`consoles-prompt:line.error.e${code}`, {}),
    };
  });
}

const symptomGuides: Readonly<Record<keyof Resources['handbook']['symptoms'], true>> = {
  'node-does-not-join': true,
  'cluster-does-not-start': true,
  'group-does-not-come-online': true,
  'mailboxes-unavailable': true,
  'web-access-fails': true,
  'network-partitioned': true,
  'failover-is-slow': true,
  'memory-fragmentation': true,
  'log-drive': true,
  'database-repair': true,
  'service-packs': true,
  'computer-objects': true,
  'dirty-volumes': true,
  'disk-signatures': true,
  'extending-volumes': true,
  'dns-and-wins': true,
  'host-headers': true,
  'node-software': true,
  'nlb-switches': true,
  'group-policy': true,
  'directory-access': true,
};

/** Returns the symptoms that a troubleshooting guide covers, in the words that users and administrators use. */
export function listSymptoms(page: PageId, translate: Translate): readonly string[] {
  return Object.hasOwn(symptomGuides, page) ? translate(`handbook:symptoms.${page}`, {}).split('\n') : [];
}
