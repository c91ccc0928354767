import { expect, it } from 'vitest';
import { readJsonFixture } from './fixtures.ts';
import { type InterfaceKind, interfaceListers, type Names } from './public-interfaces.ts';
import { recordedVersions } from './saved-runs.ts';

const snapshots = recordedVersions.map((version) =>
  readJsonFixture<Partial<Record<InterfaceKind, Names>>>(`${version}/interfaces.json`),
);

const qualify = (names: Names = {}): readonly string[] =>
  Object.entries(names).flatMap(([owner, members]) => members.map((member) => `${owner}: ${member}`));

/** Routes that the manual never showed, and that no page calls any longer. */
const RETIRED = [
  '/class/trainer/courses/*/review: GET',
  '/class/trainer/courses/*/review: HEAD',
  '/class/trainer/classes/*/warned: POST',
  '/class/trainer/seats/*/give: POST',
  '/class/trainer/seats/*/deny: POST',
];

it.each(Object.keys(interfaceListers) as InterfaceKind[])('no released %s are removed', async (kind) => {
  const released = snapshots.flatMap((snapshot) => qualify(snapshot[kind]));
  const current = new Set(qualify(await interfaceListers[kind]()));
  expect(released).not.toEqual([]);
  expect(released.filter((name) => !current.has(name) && !RETIRED.includes(name))).toEqual([]);
});
