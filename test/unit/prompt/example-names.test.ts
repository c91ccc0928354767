import { describe, expect, it } from 'vitest';
import { createTranslator } from '#courseware/translate';
import type { Generation, World } from '#domain';
import { finishCommand, initialShellState, planCommandLine, renderOutput } from '#prompt';
import { createClusterLevel, getInitialWorld } from '#session';
import { createFormatter } from '../../../src/courseware/prompt-formatter.ts';
import { cmdlets } from '../../../src/prompt/powershell/cmdlets/registry.ts';

const SAMPLE_NAME = /NODE\d|EVS1|FS1|CLUSTER1|\\DC|DC=corp|10\.1\.0|\{\{/;

function build(generation: Generation, ...nodes: readonly string[]): World {
  const level = createClusterLevel(
    {
      generation,
      domain: 'ad.test',
      controllers: [{ name: 'LON-AD', address: '172.20.5.10' }],
      cluster: { name: 'LONCLU' },
      nodes: nodes.map((name) => ({ name })),
      services: [{ name: 'LONDATA' }],
    },
    'own',
  );
  return getInitialWorld(level, 1);
}

function print(world: World, line: string, language: 'en' | 'de' = 'en'): string {
  const plan = planCommandLine(world, initialShellState('LON-1'), line);
  return renderOutput(
    [...plan.opening, ...finishCommand(plan, [], world).output],
    createFormatter(0, createTranslator(language)),
  ).join('\n');
}

describe('the help on a cluster with other names', () => {
  it.each([
    [['LON-1'], 'Move-ClusterGroup LONDATA -Node LON-1'],
    [['LON-1', 'LON-2'], 'Move-ClusterGroup LONDATA -Node LON-2'],
  ])('names the nodes %s in the examples of cmdlets', (nodes, example) => {
    const world = build('current', ...nodes);
    expect(print(world, 'Move-ClusterGroup -?')).toContain(example);
    for (const { name } of cmdlets) expect(print(world, `Get-Help ${name}`)).not.toMatch(SAMPLE_NAME);
  });

  it.each(['en', 'de'] as const)('names its objects in the examples of programs (%s)', (language) => {
    const world = build('2003', 'LON-1');
    for (const [line, example] of [
      ['cluster group /?', 'GROUP "LONDATA"'],
      ['adrestore /?', '-r LONDATA'],
      ['setspn /?', 'HOST/LONCLU LONCLU'],
      ['dsadd /?', 'CN=LONCLU,CN=Computers,DC=ad,DC=test'],
      ['dsmod wrong', 'CN=LONCLU,CN=Computers,DC=ad,DC=test'],
      ['dsrm /?', 'CN=LONCLU,CN=Computers,DC=ad,DC=test'],
    ] as const)
      expect(print(world, line, language)).toContain(example);
  });
});
