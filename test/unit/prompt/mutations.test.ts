import { describe, expect, test } from 'vitest';
import type { World } from '#domain';
import { drawRandomBetween, hashOf } from '#kernel';
import { initialShellState, isFailureExitCode, planCommandLine } from '#prompt';
import { clusterRun, renderEnglish } from './support.ts';

const seeds = [
  'cluster node NODE2 /pause',
  'cluster node NODE2 /stop /wait:30',
  'cluster group "EVS1" /moveto:NODE2 /wait',
  'cluster group EVS1 /prop FailoverThreshold=2 AutoFailbackType=1 FailbackWindowStart=22 FailbackWindowEnd=4',
  'cluster group EVS1 /setowners:NODE1,NODE2',
  'cluster group "New Group" /create',
  'cluster res "IP (EVS1)" /prop RestartAction=1 RestartThreshold=3:DWORD',
  'cluster res "IP (EVS1)" /priv Address=10.1.0.30 SubnetMask=255.255.0.0',
  'cluster res App /create /group:EVS1 /type:"Generic Application" /separate',
  'cluster res "Name (EVS1)" /adddep:"Disk S:" /removedep:"IP (EVS1)"',
  'cluster res "SA (EVS1)" /priv IsAliveTimeout=600000:DWORD',
  'cluster restype "IP Address" /listowners',
  'cluster network Private /prop Role=3',
  'cluster netint /node:NODE1 /net:Private',
  'cluster /cluster:MAILCLUS /quorum:"Disk Q:" /maxlogsize:8192',
  'cluster /setnetpri:Private,Public',
  'cluster /addnodes:NODE2 /pass:Str0ng!pass',
  'cluster MAILCLUS /rename:MAIL2',
];
const fragments = [
  '"',
  '/',
  ':',
  '=',
  ',',
  ';',
  '\\',
  '%',
  ' ',
  '-',
  'NODE9',
  '/wait',
  '/prop',
  '""',
  '0x',
  'ü',
  '\u0000',
  '999999999999',
  '{{name}}',
];

/** Hashes the state that a command can change, excluding the record of rejected commands. */
function stateOf({ entities, charts, cluster: built, queue, directory, ledger, rng }: World): string {
  return hashOf({ entities, charts, built, queue, directory, ledger, rng });
}

/** Generates a deterministic sequence of command lines with one to three mutations each. */
function* generateMutatedLines(count: number): Generator<string> {
  let state: number | undefined;
  const pick = (high: number): number => {
    const drawn = drawRandomBetween(state, 2003, 'lines', 0, high - 1);
    state = drawn.state;
    return drawn.value;
  };
  for (let number = 0; number < count; number += 1) {
    let line = seeds[pick(seeds.length)] ?? '';
    for (let times = 1 + pick(3); times > 0; times -= 1) {
      const at = pick(line.length + 1);
      const fragment = fragments[pick(fragments.length)] ?? '';
      const tokens = line.split(' ');
      const mutations = [
        () => line.slice(0, at) + line.slice(at + 1),
        () => line.slice(0, at) + fragment + line.slice(at),
        () => line.slice(0, at),
        () => tokens.filter((_, index) => index !== at % tokens.length).join(' '),
        () => [...tokens, tokens[at % tokens.length]].join(' '),
        () => line.toUpperCase(),
      ];
      line = mutations[pick(mutations.length)]?.() ?? line;
    }
    yield line;
  }
}

describe('500 mutated command lines', () => {
  test('either succeed or report an error without changing the state', () => {
    const counts = { failed: 0, changed: 0, shown: 0 };
    for (const line of generateMutatedLines(500)) {
      const run = clusterRun();
      const before = stateOf(run.world);
      const read = planCommandLine(run.world, initialShellState('NODE1'), line);
      const results = read.commands.map((command) => run.try(command));
      const { output, exitCode } = read.outcome(results, run.world);
      const text = renderEnglish([...read.opening, ...output]);
      if (isFailureExitCode(exitCode)) {
        counts.failed += 1;
        expect(text.trim(), line).not.toBe('');
        expect(stateOf(run.world), line).toBe(before);
      } else if (read.commands.length > 0) {
        counts.changed += 1;
        expect(
          results.every(({ ok }) => ok),
          line,
        ).toBe(true);
      } else {
        counts.shown += 1;
        expect(stateOf(run.world), line).toBe(before);
      }
    }
    expect(counts.failed + counts.changed + counts.shown).toBe(500);
    expect(Math.min(counts.failed, counts.changed, counts.shown)).toBeGreaterThan(10);
  });
});
