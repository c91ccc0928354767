import { describe, expect, it, test } from 'vitest';
import { commandNameByObjectType } from '../../../src/prompt/cluster/cluster-command-line.ts';
import { clusterSubcommands } from '../../../src/prompt/cluster/cluster-program.ts';
import type { OptionSpec } from '../../../src/prompt/cluster/options.ts';
import { clusterRun, commandsForLine, typeLine } from './support.ts';

type ObjectName = keyof typeof clusterSubcommands;

const sampleOf = ({ value }: OptionSpec): string =>
  value === 'required' ? ':X' : value === 'seconds' ? ':5' : '';

/** Every option with its object, full name and shortest abbreviation. */
const allOptions = (Object.keys(clusterSubcommands) as ObjectName[]).flatMap((object) =>
  Object.values(clusterSubcommands[object].options).map((spec) => {
    const full = spec.spelling.replace(/[[\]]/g, '');
    const [shortest = ''] = spec.spelling.split('[');
    return [object, full, shortest, spec] as const;
  }),
);

describe('cluster.exe options', () => {
  it.each(allOptions)(
    '%s /%s is recognized and can be abbreviated to /%s',
    (object, full, shortest, spec) => {
      for (const word of [full, shortest, full.toUpperCase(), shortest.toUpperCase()]) {
        const { text } = typeLine(
          clusterRun(),
          `${commandNameByObjectType[object]} /${word}${sampleOf(spec)}`,
        );
        expect(text).not.toContain('is unknown');
        expect(text).not.toContain('must be followed by a colon and a value');
      }
    },
  );

  it.each(allOptions.filter(([, , , { value }]) => value === 'required'))(
    '%s /%s requires a value',
    (object, full) => {
      const typed = typeLine(clusterRun(), `${commandNameByObjectType[object]} /${full}`);
      expect(typed).toMatchObject({ exitCode: 87, commands: [] });
      expect(typed.text).toContain('must be followed by a colon and a value');
    },
  );

  it.each(allOptions.filter(([, , , { value }]) => value === 'none'))(
    '%s /%s rejects a value',
    (object, full) => {
      const typed = typeLine(clusterRun(), `${commandNameByObjectType[object]} /${full}:X`);
      expect(typed).toMatchObject({ exitCode: 87, commands: [] });
      expect(typed.text).toContain('does not accept a value');
    },
  );
});

describe('options not covered by other tests', () => {
  it.each([
    ['cluster node NODE1 /priv', 0],
    ['cluster node NODE1 /prop NodeName=x', 5089],
    ['cluster group EVS1 /status', 0],
    ['cluster group EVS1 /priv', 0],
    ['cluster group EVS1 /prop X=1', 87],
    ['cluster res "IP (EVS1)" /status', 0],
    ['cluster res "IP (EVS1)" /addcheck:"Software\\X"', 2],
    ['cluster res "IP (EVS1)" /removecheck:"Software\\X"', 2],
    ['cluster restype "IP Address" /list', 0],
    ['cluster restype "IP Address" /delete', 145],
    ['cluster restype "IP Address" /priv', 0],
    ['cluster network Public /status', 0],
    ['cluster network Public /priv', 0],
    ['cluster netint /status', 0],
    ['cluster netint /priv', 0],
    ['cluster /regadminext:x.dll', 50],
    ['cluster /unregadminext:x.dll', 50],
    ['cluster /list:corp.example', 0],
    ['cluster /quorum:"Disk Q:" /path:nowhere', 87],
    ['cluster /quorum:"Name (EVS1)"', 5025],
    ['cluster /setnetpri:Public', 87],
    ['cluster /changepass:N3w-pass!,wrong /force', 86],
  ])('%s → %i', (line, code) => {
    expect(typeLine(clusterRun(), line).exitCode).toBe(code);
  });

  test('/create accepts /node and /min and ignores verbosity options', () => {
    const line =
      'cluster /cluster:NEW /create /ipaddr:10.1.0.50 /user:a@corp.example /pass:b /node:node2 /verb /min';
    expect(commandsForLine(clusterRun().world, line)).toMatchObject([
      { node: 'NODE2', account: 'a', domain: 'corp.example', minimum: true },
    ]);
    expect(commandsForLine(clusterRun().world, 'cluster /quorum /path:Q:\\MSCS')).toMatchObject([
      { type: 'setQuorum', resource: 'Disk Q:' },
    ]);
  });

  test('applies settings that are available only on the command line', () => {
    const run = clusterRun();
    expect(typeLine(run, 'cluster /setnetpri:Public,Private').text).toMatch(/Public\nPrivate/);
    expect(typeLine(run, 'cluster /quorum /maxlogsize:8192').text).toContain(String(8_192 * 1024));
    expect(typeLine(run, 'cluster /changepass:N3w-pass!,Str0ng!pass').exitCode).toBe(0);
    expect(typeLine(run, 'cluster group EVS1 /prop AntiAffinityClassNames="a;b"').exitCode).toBe(0);
    expect(typeLine(run, 'cluster group EVS1 /prop:AntiAffinityClassNames').text).toContain('a; b');
    expect(typeLine(run, 'cluster group EVS1 /prop AntiAffinityClassNames=usedefault').exitCode).toBe(0);
    expect(typeLine(run, 'cluster group EVS1 /prop:AntiAffinityClassNames').text).not.toContain('a; b');
    expect(typeLine(run, 'cluster res "IP (EVS1)" /prop RetryPeriodOnFailure=3600000:DWORD').exitCode).toBe(
      0,
    );
    expect(typeLine(run, 'cluster res "IP (EVS1)" /prop:RetryPeriodOnFailure').text).toContain('3600000');
    expect(typeLine(run, 'cluster res "SA (EVS1)" /priv IsAliveTimeout=600000:DWORD').exitCode).toBe(0);
    expect(typeLine(run, 'cluster res "SA (EVS1)" /priv').text).toContain('600000');
  });
});
