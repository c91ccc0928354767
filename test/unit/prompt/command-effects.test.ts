import { describe, expect, it } from 'vitest';
import { defaultPortRule, getQuorumFolder } from '#domain/selectors';
import { minutes } from '#kernel';
import { initialShellState } from '#prompt';
import type { ClusterObjectType } from '../../../src/prompt/cluster/cluster-command-line.ts';
import { clusterSubcommands } from '../../../src/prompt/cluster/cluster-program.ts';
import { unsimulatedDsSwitches, unsimulatedDsTypes } from '../../../src/prompt/directory/ds-unsimulated.ts';
import { programTable } from '../../../src/prompt/programs/registry.ts';
import { matchesAbbreviation } from '../../../src/prompt/tokens.ts';
import { powerOnDevices, prepareWindows, wiringCommands } from '../../support/build-cluster.ts';
import { EngineHarness } from '../../support/engine-harness.ts';
import { twoNodeRoom } from '../../support/worlds.ts';
import { clusterExamples, dsExamples, type Example, nlbExamples } from './effect-examples.ts';
import { clusterRun, twoHosts, typeLine } from './support.ts';

function withoutCluster(): EngineHarness {
  const run = new EngineHarness(twoNodeRoom());
  for (const command of wiringCommands) run.try(command);
  powerOnDevices(run);
  prepareWindows(run);
  return run;
}

/** Types the lines in a suitable lab. Returns the last line's result, and the evidence of its effect. */
function observe(lines: readonly string[], readBack?: string, lab = lines.at(-1) ?? '') {
  const isNlb = /^nlb /.test(lab);
  const run = isNlb ? twoHosts() : lab.includes('NEW /create') ? withoutCluster() : clusterRun();
  const type = (line: string) => typeLine(run, line, initialShellState(isNlb ? 'H1' : 'NODE1'));
  const results = lines.map((line) => {
    const result = type(line);
    run.wait(minutes(5));
    return result;
  });
  const { exitCode, text = '', commands } = results.at(-1) ?? {};
  expect(results.slice(0, -1).filter((result) => result.exitCode !== 0)).toEqual([]);
  return { exitCode, text, commands, evidence: readBack === undefined ? text : type(readBack).text };
}

/** Checks that the evidence appears after the example's command, and not after `toControl`'s version of it. */
function expectEffect(example: Example | undefined, toControl = (_line: string) => ''): void {
  if (example === undefined)
    throw new Error('Add an example that shows the effect, or mark it as not simulated.');
  const [typed, shows, readBack, expectedCode = 0] = example;
  const lines = [typed].flat();
  const line = lines.at(-1) ?? '';
  const { exitCode, text, evidence } = observe(lines, readBack);
  expect(exitCode, text).toBe(expectedCode);
  expect(evidence).toMatch(shows);
  expect(observe([...lines.slice(0, -1), toControl(line)], readBack, line).evidence).not.toMatch(shows);
}

const NO_EFFECT = 'These switches have no effect in this simulation: ';

describe.each(Object.entries(clusterSubcommands))('cluster %s', (object, { options, notSimulated = [] }) => {
  const examples = clusterExamples[object as ClusterObjectType];
  const prefix = object === 'cluster' ? 'cluster' : `cluster ${object}`;

  it.each(notSimulated)('%s says that it is not simulated', (spelling) => {
    const { text } = observe([`${prefix} /${spelling.replace(/\[.*/, '')}`]);
    expect(text).toContain('but this simulation does not');
  });

  it.each(Object.entries(options))('%s has its effect, or says that it has none', (id, option) => {
    const { spelling, addsTo, noEffectOn = [] } = option;
    const word = `/${spelling.replaceAll(/[[\]]/g, '')}`;
    for (const action of noEffectOn) {
      const lines = [examples[action]?.[0] ?? []].flat();
      const { text, exitCode } = observe([...lines.slice(0, -1), `${lines.at(-1)} ${word}`]);
      expect({ exitCode, note: text.split('\n')[0] }).toEqual({ exitCode: 0, note: NO_EFFECT + word });
    }
    if (id.endsWith('AdminExt'))
      expect(observe([`${prefix} ${word}:x`])).toMatchObject({
        exitCode: 50,
        text: expect.stringContaining('this simulation'),
      });
    else if (addsTo === undefined) expectEffect(examples[id]);
    else if (addsTo.some((action) => !noEffectOn.includes(action)))
      expectEffect(examples[id], (line) =>
        line.replaceAll(/ \/(\w+)(:("[^"]*"|\S+))?/g, (all, name) =>
          matchesAbbreviation(spelling, name) ? '' : all,
        ),
      );
  });
});

const complete = (program: string, ...words: readonly string[]) =>
  programTable[program]?.complete?.(clusterRun().world, words) ?? [];

it.each(complete('nlb'))('nlb %s has its effect', (verb) => expectEffect(nlbExamples[verb]));

const dsUses = Object.keys(programTable)
  .filter((tool) => tool.startsWith('ds'))
  .flatMap((tool) =>
    (tool === 'dsrm' ? [''] : complete(tool)).flatMap((type) => {
      const switches = complete(tool, type).filter((word) => word.startsWith('-'));
      return (switches.length === 0 ? [''] : switches).map((word) => ({
        word,
        use: [tool, type, word].filter(Boolean).join(' '),
      }));
    }),
  );

it.each(dsUses)('$use has its effect', ({ use, word }) =>
  expectEffect(dsExamples[use], (line) =>
    word === '' ? '' : line.replace(new RegExp(` ${word}( "[^"]*"| [^-]\\S*)?`), ''),
  ),
);

it.each(Object.entries(unsimulatedDsSwitches))('%s says what is not simulated', (tool, switches) => {
  const run = clusterRun();
  const type = tool === 'dsrm' ? '' : complete(tool)[0];
  const types = unsimulatedDsTypes[tool as keyof typeof unsimulatedDsTypes];
  for (const args of [...switches.map((name) => `${type} CN=X -${name}`), ...types])
    expect(typeLine(run, `${tool} ${args}`), args).toMatchObject({ exitCode: 50, commands: [] });
});

const CREATE = 'cluster NEW /create /user:clussvc /pass:Str0ng!pass /ipaddr:10.1.0.50';
const inUsers = (name: string) => `"CN=${name},CN=Users,DC=corp,DC=example"`;

it.each([
  [`${CREATE},255.255.255.0,Public`, 87],
  [`${CREATE},255.255.0.0,Private`, 87],
  [`${CREATE},255.255.0.0,Public,More`, 87],
  ['cluster group EVS1 /prop FailoverPeriod=2 /node:NODE2', 5016],
  ['cluster res MSDTC /prop RestartAction=0 /node:NODE2', 5016],
  ['cluster res MSDTC /prop RestartAction=0 /removeowner:NODE2 /node:NODE2', 5016],
  ['cluster res MSDTC /prop RestartAction=0 /usedefault', 87],
  ['cluster res "Cluster Name" /priv:RequireDSN /usedefault', 87],
  ['cluster res MSDTC /addcheck:,', 87],
  ['cluster res MSDTC /addcheck:System /addcheck:SYSTEM', 87],
  ['cluster group EVS1 /setowners:NODE1,node1', 87],
  ['cluster OTHER node NODE2 /stop', 1722],
  ['nlb reload all global', 87],
  ['nlb ip2mac 10.1.0.210:2', 87],
  [`dsmod user ${inUsers('clussvc')} -disabled yes -disabled no`, 87],
  [`dsmod user ${inUsers('clussvc')} -pwd *`, 50],
  [`dsadd user ${inUsers('Domain Admins')} -pwd Str0ng!pass`, 2224],
  ['chkdsk S: Q:', 3],
  ['ipconfig /flushdns /registerdns', 1],
  ['net localgroup /add', 1],
  ['net time /domain:other.example /set', 1355],
  ['nltest /dsgetsite /sc_reset', 1],
  ['sc stop clussvc /fixquorum', 87],
  ['w32tm /monitor /computers:NODE2', 50],
])('%s fails with error %i instead of ignoring an argument', (line, exitCode) => {
  expect(observe([line])).toMatchObject({ exitCode, commands: [] });
});

it.each<readonly [Example[0], string]>([
  [`${CREATE},255.255.0.0,public`, 'has been created'],
  ['cluster MAILCLUS node NODE2 /stop', 'NODE2'],
  ['cluster /prop QuorumArbitrationTimeMax=60 Description=Mail', 'simulation: QuorumArbitrationTimeMax'],
  [
    'cluster res Data /create /group:EVS1 /type:"File Share" /priv sharesubdirs=1',
    'simulation: ShareSubDirs',
  ],
  [
    ['cluster group EVS1 /offline', 'cluster res "SA (EVS1)" /priv DataDirectory=S:\\New'],
    'simulation: DataDirectory',
  ],
  ['cluster /quorum /path:Q:\\Votes /maxlogsize:64', 'simulation: /path, /maxlogsize'],
  ['cluster res MSDTC /addcryptocheck:1\\P\\K', 'simulation: 1\\P\\K'],
  ['nlb stop 10.1.0.210:2 /passw secret /port 2504 /dest 10.1.0.9', `${NO_EFFECT}/passw, /port, /dest`],
  [['nlb disable 80', 'nlb stop', 'nlb enable 80'], 'until you run NLB START'],
  ['chkdsk S: /v/i', `${NO_EFFECT}/v, /i`],
  [['net stop clussvc', 'net start clussvc /debug /loglevel 3'], `${NO_EFFECT}/debug, /loglevel`],
  [['net stop clussvc', 'sc start clussvc /ng'], `${NO_EFFECT}/ng`],
])('%j succeeds and prints %s', (lines, text) => {
  expect(observe([lines].flat())).toMatchObject({ exitCode: 0, text: expect.stringContaining(text) });
});

it('Cluster Administrator gets the quorum folder that cluster.exe has set', () => {
  const run = clusterRun();
  typeLine(run, 'cluster /quorum /path:Q:\\Votes');
  expect(['Q', 'S'].map((letter) => getQuorumFolder(run.world, letter))).toEqual(['\\Votes\\', '\\MSCS\\']);
});

describe('nlb port rules (B-26)', () => {
  /** Returns a function that types a line on a host whose cluster has one rule, for port 500. */
  function withRule(changes: Partial<typeof defaultPortRule>) {
    const run = twoHosts();
    run.do({ type: 'setNlbPortRules', rules: [{ ...defaultPortRule, from: 500, to: 500, ...changes }] });
    run.do({ type: 'setNlbAddresses', moreAddresses: [{ address: '10.1.0.211', mask: '255.255.0.0' }] });
    return (line: string) => typeLine(run, line, initialShellState('H1')).text;
  }

  it('can be controlled if they cover only UDP', () => {
    expect(withRule({ protocol: 'udp' })('nlb disable 500 && nlb queryport 500')).toContain('500: disabled');
  });

  it('still block traffic after enable if filtering is disabled', () => {
    expect(withRule({ filtering: 'disabled' })('nlb disable 500 && nlb enable 500')).toContain('blocks all');
  });

  it('apply to every address, and the command says so', () => {
    expect(withRule({})('nlb drain 10.1.0.211:500')).toContain("all of the cluster's IP addresses");
  });
});
