import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { builtInResourceTypeNames, detectionProperties } from '#domain/selectors';
import { clusterProperties } from '../../../src/prompt/cluster/cluster-properties.ts';
import { groupProperties } from '../../../src/prompt/cluster/group-properties.ts';
import { interfaceProperties, networkProperties } from '../../../src/prompt/cluster/network-subcommands.ts';
import { nodeProperties } from '../../../src/prompt/cluster/node-subcommand.ts';
import { getPrivatePropertySpecs } from '../../../src/prompt/cluster/private-properties.ts';
import type { PropertySpec } from '../../../src/prompt/cluster/properties.ts';
import { commonProperties } from '../../../src/prompt/cluster/resource-properties.ts';
import { resourceTypeProperties } from '../../../src/prompt/cluster/resource-type-subcommand.ts';
import { storedOnlyProperties } from '../../../src/prompt/cluster/stored-only.ts';

const tables: readonly (readonly [object: string, specs: readonly PropertySpec<never, unknown>[]])[] = [
  ['Cluster', [...clusterProperties.common, ...clusterProperties.private]],
  ['Node', nodeProperties],
  ['Group', groupProperties],
  ['Resource', commonProperties],
  ['Resource type', resourceTypeProperties],
  ['Network', networkProperties],
  ['Network interface', interfaceProperties],
  ...builtInResourceTypeNames.map(
    (type) =>
      [type.startsWith('Microsoft Exchange') ? 'Exchange' : type, getPrivatePropertySpecs(type)] as const,
  ),
];

const listProperties = (matches: (spec: PropertySpec<never, unknown>) => boolean): readonly string[] => [
  ...new Set(
    tables.flatMap(([object, specs]) => specs.filter(matches).map(({ name }) => `${object}: ${name}`)),
  ),
];

/** Returns the properties in the table under a heading of the manual. */
function listDocumented(heading: string): readonly string[] {
  const section = readFileSync('docs/reference/command-prompt.md', 'utf8')
    .split(`### ${heading}\n`)[1]
    ?.split('\n#')[0];
  return [...(section ?? '').matchAll(/^\| (.+?) \| (`.+) \|$/gm)].flatMap(([, object, cell = '']) =>
    [...cell.matchAll(/`(.+?)`/g)].map(([, name]) => `${object}: ${name}`),
  );
}

const withEffect = listDocumented('Properties that affect the simulation');
const withoutEffect = listDocumented('Properties that have no effect');

test('the manual lists every settable property once, as having an effect or not', () => {
  const settable = listProperties((spec) => !('read' in spec) || spec.write !== undefined);
  expect([...withEffect, ...withoutEffect].toSorted()).toEqual(settable.toSorted());
});

test('a stored property that the engine does not read is listed as having no effect', () => {
  const readByEngine = [...Object.keys(detectionProperties), 'SkipChkdsk'];
  const unread = listProperties((spec) => !('read' in spec) && !readByEngine.includes(spec.name));
  expect(withoutEffect).toEqual(expect.arrayContaining([...unread]));
});

test('cluster.exe says so when a property has no effect, unless it is only a comment', () => {
  const names = withoutEffect.map((entry) => entry.split(': ')[1]);
  expect(new Set([...storedOnlyProperties, 'Description', 'Remark'])).toEqual(new Set(names));
});
