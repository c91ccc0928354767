import { describe, expect, it } from 'vitest';
import { unsimulatedDiskpartWords } from '../../../src/prompt/disks/diskpart.ts';
import { programTable } from '../../../src/prompt/programs/registry.ts';
import type { SwitchGroup } from '../../../src/prompt/prompt-types.ts';
import { createDatabasePrompt, createRestoredPrompt, mailboxStore } from './database-support.ts';

type Prompt = ReturnType<typeof createDatabasePrompt>;

const selection = '"JET EVS1\\Microsoft Information Store"';

/** A working command line for each mode. */
const modeLines: Readonly<Record<string, readonly string[]>> = {
  adrestore: [''],
  convert: ['S: /fs:ntfs'],
  diskpart: [''],
  dnscmd: ['/enumzones'],
  eseutil: [
    ...['/mh', '/ms', '/p', '/d', '/g', '/k', '/y'].map((mode) => `${mode} priv1.edb`),
    ...['/mk E00.chk', '/ml E0000001.log', '/r E00', '/cc S:\\Restore', '/cm S:\\Restore', ''],
  ],
  iisreset: [''],
  isinteg: ['-s EVS1 -test alltests'],
  nbtstat: [''],
  ntbackup: ['backup systemstate /f C:\\state.bkf', `backup ${selection} /t Monday`],
  setspn: [''],
  shutdown: ['/r /m \\\\NODE2'],
};

/** The arguments that show a switch's effect, where appending it with some value would not. */
const effectiveUses: Readonly<Record<string, readonly [without: string, added: string]>> = {
  'dnscmd enumzones': ['', '/enumzones'],
  'dnscmd clearcache': ['/enumzones', '/clearcache'],
  'dnscmd enumrecords': ['/enumzones', '/enumrecords corp.example EVS1'],
  'dnscmd zoneprint': ['/enumzones', '/zoneprint corp.example'],
  'dnscmd recordadd': ['/enumzones', '/recordadd corp.example OLD A 10.1.0.99'],
  'dnscmd recorddelete': ['/enumzones', '/recorddelete corp.example EVS1 A /f'],
  'dnscmd f': ['/recorddelete corp.example EVS1 A', '/recorddelete corp.example EVS1 A /f'],
  'dnscmd type': ['/enumrecords corp.example @ /type MX', '/enumrecords corp.example @ /type A'],
  'diskpart s': ['', '/s C:\\script.txt'],
  'eseutil l': ['/r E00 /lC:\\', '/r E00 /l.'],
  'isinteg s': ['-test alltests', '-s EVS1 -test alltests'],
  'isinteg test': ['-s EVS1', '-s EVS1 -test alltests'],
  'nbtstat a': ['', '-a NODE2'],
  'nbtstat A': ['', '-A 10.1.0.22'],
  'ntbackup f': ['backup systemstate', 'backup systemstate /f C:\\state.bkf'],
  'ntbackup m': [`backup ${selection} /t Monday`, `backup ${selection} /t Monday /m copy`],
  'ntbackup p': [`backup ${selection}`, `backup ${selection} /p DLT`],
  'ntbackup t': [`backup ${selection}`, `backup ${selection} /t Monday`],
  'setspn a': ['OLD', '-A SMTPSVC/OLD OLD'],
  'setspn d': ['-A SMTPSVC/OLD OLD', '-A SMTPSVC/OLD OLD && setspn -D SMTPSVC/OLD OLD'],
  'setspn l': ['', '-L OLD'],
};

function createPrompt(line: string): Prompt {
  if (line.includes('Restore')) return createRestoredPrompt();
  const prompt = createDatabasePrompt();
  prompt.type('echo list disk > C:\\script.txt');
  prompt.act({ type: 'createComputerObject', name: 'OLD', grantsPermissions: true });
  if (!/^(eseutil|isinteg)/.test(line)) return prompt;
  prompt.dismount();
  prompt.act({ type: 'dismountStore', ...mailboxStore, store: 'Public Folder Store (EVS1)' });
  return prompt;
}

/** Runs a line to its end, and returns everything that a user could notice. */
function observe(line: string) {
  const prompt = createPrompt(line);
  const results = [prompt.type(line)];
  for (const answer of line.startsWith('isinteg') ? ['1', 'y'] : line.includes('/p ') ? ['y'] : [])
    if (results.at(-1)?.place.interactive !== undefined) results.push(prompt.type(answer));
  return {
    text: results.map(({ text }) => text).join('\n'),
    commands: results.flatMap(({ commands }) => commands),
    files: results.at(-1)?.place.files,
    exitCode: results.at(-1)?.exitCode,
  };
}

const findGroup = (groups: readonly SwitchGroup[], line: string) =>
  groups.find(({ mode }) => mode?.test(line.replaceAll('"', '')) ?? true);

const cases = Object.entries(programTable).flatMap(([program, { switches = [] }]) =>
  switches.map((group) => {
    const mode = modeLines[program]?.find((line) => findGroup(switches, line) === group);
    return { program, group, mode, line: `${program} ${mode}` };
  }),
);

const typeSwitch = (entry: string): string => `/${entry.replace('=', ' C:\\Other')}`;

describe.each(cases)('$line', ({ program, group, mode, line }) => {
  const { effective = [], noEffect = [], notSimulated = [] } = group;

  it('lists each switch once, and has an example', () => {
    const names = [...effective, ...noEffect, ...notSimulated].map((entry) => entry.replace('=', ''));
    expect(new Set(names).size).toBe(names.length);
    expect(mode).toBeDefined();
  });

  it.each(effective)('/%s has an effect', (entry) => {
    const uses = effectiveUses[`${program} ${entry.replace('=', '')}`] ?? [
      mode,
      `${mode} ${typeSwitch(entry)}`,
    ];
    const [without, added] = uses.map((args) => observe(`${program} ${args}`));
    expect(added).not.toEqual(without);
    expect(added?.text).not.toMatch(/syntax|not a supported argument|this simulation does not/);
  });

  it.each(noEffect)('/%s says that it has no effect, and has none', (entry) => {
    const { text, ...result } = observe(`${line} ${typeSwitch(entry)}`);
    const { text: plainText, ...plain } = observe(line);
    expect(text).toBe(
      `These switches have no effect in this simulation: /${entry.replace('=', '')}\n${plainText}`,
    );
    expect(result).toEqual(plain);
  });

  it.each(notSimulated)('/%s is refused with an explanation', (entry) => {
    const modeSwitch = program === 'eseutil' && mode !== '' ? '/\\w+ ' : '';
    expect(observe(`${line} ${typeSwitch(entry)}`)).toMatchObject({
      text: expect.stringMatching(
        `supports ${modeSwitch}/${entry.replace('=', '')}, but this simulation does not`,
      ),
      commands: [],
      exitCode: 50,
    });
  });
});

it.each(unsimulatedDiskpartWords)('diskpart says that %s is not simulated', (word) => {
  const prompt = createDatabasePrompt();
  prompt.type('diskpart');
  expect(prompt.type(word).text).toContain(`supports ${word}, but`);
  expect(prompt.type(`assign ${word}`).text).toContain(`supports ${word}, but`);
});

it('set lists, defines and removes environment variables', () => {
  const prompt = createDatabasePrompt();
  expect(prompt.type('set prog').text).toBe('ProgramFiles=C:\\Program Files');
  prompt.type('set Tools=%programfiles%\\Exchsrvr\\bin');
  expect(prompt.type('dir "%TOOLS%"').text).toContain('eseutil.exe');
  prompt.type('set tools=');
  expect(prompt.type('set tools').exitCode).toBe(1);
});

it('set accepts a quoted definition', () => {
  const prompt = createDatabasePrompt();
  prompt.type('set "Q=a b"');
  expect(prompt.type('echo %Q%').text).toBe('a b');
});

it.each(['-c -n', '-a NODE2 -R', '-n 5'])('nbtstat %s does not ignore its last argument', (args) => {
  expect(createDatabasePrompt().type(`nbtstat ${args}`).exitCode).not.toBe(0);
});

it('eseutil /k reports a missing streaming file unless /i skips it', () => {
  const prompt = createDatabasePrompt();
  prompt.dismount();
  prompt.type('del priv1.stm');
  expect(prompt.type('eseutil /k priv1.edb').exitCode).toBe(-2204);
  expect(prompt.type('eseutil /k priv1.edb /i').commands).toHaveLength(1);
});
