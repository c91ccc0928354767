import { jetErrors, listProgramDescriptions, sampleNames, windowsErrorCodes } from '#consoles';
import {
  describeWindowsEvent,
  explainCurrentEvent,
  explainWindowsEvent,
  listReferencedEvents,
} from '#content';
import type { Resources, Translate } from '#i18n';
import { getPageForHelpTopic, listCurrentEventsForPage } from './links.ts';
import type { PageId } from './pages.ts';

/** An event, command or error code that a page explains. Entries are generated from the simulator's lists. */
export interface ReferenceEntry {
  readonly kind: 'event' | 'command' | 'error';
  /** The IDs or names under which search finds the entry. */
  readonly names: readonly string[];
  readonly heading: string;
  readonly text: string;
  /** A command's syntax help. */
  readonly syntax?: string;
}

/** Returns the events that link to a page, each with its meaning and the recommended action. */
export function listEventEntries(page: PageId, translate: Translate): readonly ReferenceEntry[] {
  const current = listCurrentEventsForPage(page).map(
    (key): ReferenceEntry => ({
      kind: 'event',
      names: [key.slice(key.lastIndexOf(' ') + 1), key],
      heading: `${key}: ${translate(`event-reference:current.${key}.title`, {})}`,
      text: explainCurrentEvent(key, translate),
    }),
  );
  const entries = listReferencedEvents()
    .filter(({ key }) => getPageForHelpTopic({ kind: 'event', id: key }) === page)
    .map(({ key, source, eventId }): ReferenceEntry => {
      const { title = '', advice = '' } =
        describeWindowsEvent({ source, eventId, params: {} }, translate) ?? {};
      const meaning = explainWindowsEvent({ source, eventId }, translate);
      return {
        kind: 'event',
        names: [String(eventId), key],
        heading: `${key}: ${title}`,
        text: `${meaning} ${advice}`,
      };
    });
  return [...entries, ...current];
}

/** The codes that events and programs show in hexadecimal. An exit code shows them in decimal. */
const hresults: Readonly<Record<keyof Resources['event-reference']['hresult'], true>> = {
  '0x80004005': true,
  '0x80040a02': true,
  '0x8007000e': true,
  '0x801f0010': true,
  '0x801f0013': true,
  '0xc000013a': true,
};

/** The database errors that are not explained on the page about repairs. */
const pageByDatabaseError: Readonly<Record<string, PageId>> = {
  DatabaseDirtyShutdown: 'transaction-logs',
  DiskFull: 'log-drive',
  LogWriteFail: 'log-drive',
  MissingLogFile: 'store-restore',
  RequiredLogFilesMissing: 'store-restore',
  SoftRecoveryOnBackupDatabase: 'store-restore',
} satisfies Partial<Record<keyof typeof jetErrors, PageId>>;

const listDatabaseErrors = (page: PageId, translate: Translate): readonly ReferenceEntry[] =>
  Object.entries(jetErrors)
    .filter(([name]) => (pageByDatabaseError[name] ?? 'database-repair') === page)
    .map(([name, code]) => ({
      kind: 'error',
      names: [String(code), `JET_err${name}`],
      heading: `${code} (JET_err${name})`,
      text: translate(`event-reference:database.${name}`, {}),
    }));

/** Returns the commands or error codes that a page explains. */
export function listReferenceEntries(page: PageId, translate: Translate): readonly ReferenceEntry[] {
  const hasMessage = (key: string) => translate(key, { defaultValue: '' }) !== '';
  if (page === 'commands')
    return listProgramDescriptions(hasMessage).map(({ names, summary, syntax }) => ({
      kind: 'command',
      names: names.flatMap((name) => [name, `${name}.exe`]),
      heading: names.join(', '),
      text: translate(summary, {}),
      ...(syntax.length === 0
        ? {}
        : { syntax: syntax.map((key) => translate(key, sampleNames)).join('\n\n') }),
    }));
  if (page !== 'error-codes') return listDatabaseErrors(page, translate);
  const windowsErrors = windowsErrorCodes.map((code): ReferenceEntry => {
    const hex = code.toString(16);
    return {
      kind: 'error',
      names: [String(code), `0x${hex}`, `0x${hex.padStart(8, '0')}`, `0x8007${hex.padStart(4, '0')}`],
      heading: `${code} (0x${hex})`,
      text: translate(`consoles-prompt:line.error.e${code}`, {}),
    };
  });
  const others = Object.keys(hresults).map(
    (code): ReferenceEntry => ({
      kind: 'error',
      names: [code, String(Number(code))],
      heading: code,
      text: translate(`event-reference:hresult.${code}`, {}),
    }),
  );
  return [...windowsErrors, ...others];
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
