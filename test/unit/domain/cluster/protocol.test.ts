import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { type Command, validateCommand, type World } from '#domain';
import { minutes } from '#kernel';
import { windowsErrorCodes } from '#prompt';
import { allFacts } from '../../../../src/courseware/facts/fact-catalog.ts';
import { commandSpecs } from '../../../../src/domain/engine/command-specs.ts';
import { createClusterRun } from '../../../support/build-cluster.ts';

describe.each(['2', '3'] as const)('version %s of the cluster management protocol', (version) => {
  it('has exactly one scenario for each rule', () => {
    const file = parse(readFileSync(`test/scenarios/protocol-version-${version}.yaml`, 'utf8'));
    const rules = Object.keys(allFacts).filter(
      (id) => allFacts[id]?.protocol?.sections[version] !== undefined,
    );
    expect(file.cases.flatMap(({ cites }: { cites: string[] }) => cites)).toEqual(rules);
  });
});

it('has a message for each error number that an operation declares', () => {
  const declared = Object.values(commandSpecs)
    .flatMap(({ errorCodes = {} }) => Object.values(errorCodes))
    .flatMap((code) => (typeof code === 'object' ? Object.values(code) : [code]));
  expect(declared.length).toBeGreaterThan(40);
  expect(windowsErrorCodes).toEqual(expect.arrayContaining([...new Set(declared)]));
});

describe('the refusals that only order an administrator’s steps', () => {
  const run = createClusterRun();
  run.do({ type: 'moveGroup', group: 'Disk Group 1', to: 'NODE2' });
  run.do({ type: 'createGroup', group: 'Spare', description: '', preferredOwners: [], owner: 'NODE1' });
  run.do({
    type: 'createResource',
    resource: 'App',
    description: '',
    resourceType: 'Generic Application',
    group: 'Spare',
    separateMonitor: false,
    possibleOwners: [],
    dependsOn: [],
    parameters: {},
    incomplete: true,
  });
  run.wait(minutes(1));
  const inSetup: World = { ...run.world, goal: { ...run.world.goal, isInSetup: true } };

  it.each<Command>([
    { type: 'setQuorum', resource: 'Disk S:' },
    { type: 'setResourceProperties', resource: 'Disk S:', possibleOwners: ['NODE2'] },
    { type: 'changeResourceGroup', resource: 'App', group: 'Disk Group 1' },
  ])('do not apply to setup steps: %j', (command) => {
    expect(validateCommand(run.world, command).ok).toBe(false);
    expect(validateCommand(inSetup, command).ok).toBe(true);
  });
});
