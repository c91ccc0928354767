import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Command } from '#domain';
import { initI18n, loadTranslations, setLanguage } from '#i18n';
import { translatedLanguageIds } from '#i18n/languages';
import { initialShellState } from '#prompt';
import { handbookPages } from '../../../src/app/handbook/pages.ts';
import { createPipedTextFormatter } from '../../../src/consoles/command-prompt/prompt-reader.ts';
import { findProgramEntry } from '../../../src/prompt/programs/registry.ts';
import { createServiceAccount } from '../../support/build-cluster.ts';
import { readLocaleFile } from '../../support/locale-files.ts';
import { createDatabasePrompt, createRestoredPrompt, createSwapPrompt, DATA } from './database-support.ts';
import { clusterRun, twoHosts, typeLine } from './support.ts';

const listCodeSpans = (text: string): readonly string[] => [
  ...new Set([...text.matchAll(/`([^`\n]+)`/g)].map(([, span = '']) => span)),
];

/** In a troubleshooting guide, every code span except `/?` is something to type. */
function listGuideLines(language: string): readonly string[] {
  const pages: Readonly<Record<string, { readonly body: string }>> = readLocaleFile(
    language,
    'handbook',
  ).page;
  const guides = handbookPages.filter(({ section }) => section === 'troubleshooting');
  return listCodeSpans(guides.map(({ id }) => pages[id]?.body).join('\n')).filter((span) => span !== '/?');
}

/** In a document, a command line starts with a program name. Brackets mark a syntax diagram. */
function listDocumentLines(path: string): readonly string[] {
  return listCodeSpans(readFileSync(path, 'utf8')).filter(
    (span) => findProgramEntry(span.split(' ')[0] ?? '') !== undefined && !span.includes('['),
  );
}

/** The values for the English and German placeholders. The first pattern that matches applies. */
const placeholders: readonly (readonly [RegExp, string])[] = [
  [/(?<=^net user )name/i, createServiceAccount.name],
  [/(?<=^cluster res )name/i, '"IP (EVS1)"'],
  [/(?<=^cluster network )name/i, 'Public'],
  [/(?<!^netsh wins .*)(?<= )name\b/i, 'EVS1'],
  [/(?<=^telnet )(address|Adresse)/, '10.1.0.21'],
  [/(?<=:)(domain|Domäne)$/, 'corp.example'],
  [/(?<=:)server$/i, 'DC1'],
  [/(?<= )(service|Dienst)$/, 'MSExchangeIS'],
];

const LOG = 'C:\\Windows\\Cluster\\cluster.log';

/** Sample arguments for the commands that the text names without them. */
const sampleArguments: Readonly<Record<string, string>> = {
  copy: 'E0000001.log C:\\',
  del: 'E0000001.log',
  'eseutil /p': 'priv1.edb',
  md: 'Old',
  move: 'E0000001.log C:\\',
  ren: 'priv1.* old.*',
  dcdiag: '/s:DC1',
  dnscmd: '/enumzones',
  netsh: 'firewall show state',
  'nbtstat -A': '10.1.0.21',
  shutdown: '/?',
  find: `"INFO" ${LOG}`,
  findstr: `INFO ${LOG}`,
  more: LOG,
  'nbtstat -a': 'EVS1',
  nbtstat: '-a EVS1',
  'net helpmsg': '5',
  'netsh interface ip set': 'dns Public static 10.1.0.10',
  'netsh interface ip show': 'config',
  nlb: 'query',
  nltest: '/query',
  ping: 'EVS1',
  'sc \\\\NODE2': 'query',
  'sc qc': 'clussvc',
  tracert: 'EVS1',
  type: LOG,
  wlbs: 'query',
  xcopy: 'E0000001.log C:\\Old\\',
};

const EVS_OBJECT = '"CN=EVS1,CN=Computers,DC=corp,DC=example"';
const POP3_TYPE = 'Microsoft Exchange POP3 Server Instance';

/** The lines that create the situation that a command is meant for. */
const prerequisites: readonly (readonly [RegExp, readonly string[]])[] = [
  [/^net start clussvc/, ['net stop clussvc']],
  [/^findstr (ERR|Status)/, ['cluster res "IP (EVS1)" /fail']],
  [/^adrestore -r/, [`dsrm ${EVS_OBJECT} -noprompt`]],
  [/^shutdown \/s/, ['cluster group EVS1 /offline /wait']],
  [/^reg delete/, ['reg add HKLM\\System\\CurrentControlSet\\Services\\ClusSvc\\Parameters /v ForceQuorum']],
  [/^list /, ['diskpart']],
  [/^GET /, ['telnet EVS1 80']],
  [/usedefault/, ['cluster group EVS1 /priv Contacts=Amy']],
  [/^cluster res Data/, ['cluster res Data /create /group:EVS1 /type:"File Share"']],
  [
    /^telnet \w+ 110/,
    [
      'sc config POP3Svc start= demand',
      `cluster res POP3 /create /group:EVS1 /type:"${POP3_TYPE}" /adddep:"SA (EVS1)" /online /wait`,
    ],
  ],
];

/** The database states that commands are meant for. These commands are typed in the database folder. */
const databaseSituations: readonly (readonly [RegExp, typeof createSwapPrompt])[] = [
  [/^eseutil \/c/, createRestoredPrompt],
  [/^eseutil \/(ml|r) /, () => createDatabasePrompt('logDriveFull')],
  [/Quarantine/, () => createDatabasePrompt('logMissing')],
  [/^(eseutil|isinteg|copy|del|md|move|ren|xcopy) /, createSwapPrompt],
];

/** The faults that commands are meant for. */
const faults: readonly (readonly [RegExp, Command])[] = [
  [/VirusScanner/, { type: 'injectFault', fault: 'filterDriver', target: { kind: 'node', node: 'NODE1' } }],
  [
    /^netsh wins server delete/,
    { type: 'injectFault', fault: 'staticWins', target: { kind: 'resource', resource: 'Name (EVS1)' } },
  ],
  [/^shutdown \/s/, { type: 'injectFault', fault: 'oldServer', target: { kind: 'evs', evs: 'EVS1' } }],
];

function expectToSucceed(documented: string): void {
  const [placeholder = /$/, value = ''] = placeholders.find(([pattern]) => pattern.test(documented)) ?? [];
  const line = `${documented.replace(placeholder, value)} ${sampleArguments[documented] ?? ''}`.trim();
  const isNlb = /^(nlb|wlbs|iisreset)\b/.test(line);
  const database = databaseSituations.find(([pattern]) => pattern.test(line))?.[1]();
  const run = database?.run ?? (isNlb ? twoHosts() : clusterRun());
  for (const [pattern, fault] of faults) if (pattern.test(line)) run.do(fault);
  const formatter = createPipedTextFormatter(run.world.startsAtMs);
  let place = initialShellState(isNlb ? 'H1' : 'NODE1');
  if (database !== undefined) place = { ...place, cwd: DATA };
  for (const typed of [...(prerequisites.find(([pattern]) => pattern.test(line))?.[1] ?? []), line]) {
    const result = typeLine(run, typed, place, formatter);
    expect(result.exitCode, `${typed}\n${result.text}`).toBe(0);
    expect(result.text).not.toMatch(/400 Bad Request|404 Not Found/);
    place = result.place;
  }
}

beforeAll(() => initI18n('en'));
afterAll(() => setLanguage('en'));

describe.each(translatedLanguageIds)('the troubleshooting guides in %s', (language) => {
  beforeAll(async () => {
    await setLanguage(language);
    await loadTranslations();
  });
  it.each(listGuideLines(language))('%s', expectToSucceed);
});

describe('the documentation', () => {
  beforeAll(() => setLanguage('en'));
  it.each(
    ['docs/reference/command-prompt.md', 'docs/learners/troubleshooting.md'].flatMap(listDocumentLines),
  )('%s', expectToSucceed);
});
