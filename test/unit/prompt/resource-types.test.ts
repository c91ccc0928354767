import { expect, test } from 'vitest';
import { findResourceTypeByName } from '#domain/selectors';
import { listAllResourceTypes } from '../../../src/consoles/cluster-administrator/model/resource-types.ts';
import { clusterRun, typeLine } from './support.ts';

test('stores and lists resource type properties (R-31, R-32)', () => {
  const run = clusterRun();
  const line = 'cluster restype "IP Address" /prop';
  expect(typeLine(run, line).text).toMatch(/D +IP Address +LooksAlivePollInterval +5000 /);
  expect(typeLine(run, `${line} LooksAlivePollInterval=1000 Description="Addresses"`).exitCode).toBe(0);
  expect(typeLine(run, line).text).toMatch(/D +IP Address +LooksAlivePollInterval +1000 /);
  expect(typeLine(run, line).text).toMatch(/S +IP Address +Description +Addresses/);
  expect(findResourceTypeByName(run.world, 'ip address')).toMatchObject({
    looksAliveMs: 1_000,
    isAliveMs: 60_000,
  });
  expect(findResourceTypeByName(run.world, 'File Share')).toMatchObject({ looksAliveMs: 5_000 });
});

test('creates, lists and deletes a custom resource type (C-5)', () => {
  const run = clusterRun();
  const names = () => listAllResourceTypes(run.world).map(({ name }) => name);
  const before = names();
  expect(typeLine(run, 'cluster restype Tape /create /dll:tape.dll').exitCode).toBe(0);
  expect(names()).toEqual([...before, 'Tape']);
  expect(typeLine(run, 'cluster restype').text).toContain('Tape');
  expect(typeLine(run, 'cluster restype Tape /prop DllName').text).toContain('tape.dll');
  expect(typeLine(run, 'cluster restype Tape /listowners').text).not.toContain('NODE1');
  expect(typeLine(run, 'cluster restype tape /delete').exitCode).toBe(0);
  expect(names()).toEqual(before);
});
