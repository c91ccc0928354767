import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { displayPath } from '#courseware';
import { err, ok, type Result } from '#kernel';
import type { LevelError } from '#levels';
import { readScenarios } from '../scenario.ts';
import { findFactCitations } from './test-citations.ts';

export const TEST_FOLDER = 'test';
export const SCENARIO_FOLDER = join(TEST_FOLDER, 'scenarios');

/** Maps a fact ID to the tests and scenarios that cite it, each formatted as `file: name`. */
export type TestsByFact = ReadonlyMap<string, readonly string[]>;

/** Collects fact citations from all tests and scenarios. Fails if a scenario file is invalid. */
export function findTestsByFact(): Result<TestsByFact, readonly LevelError[]> {
  const found = new Map<string, Set<string>>();
  const add = (id: string, test: string): void => {
    found.set(id, (found.get(id) ?? new Set()).add(test));
  };
  const errors: LevelError[] = [];
  for (const path of filesIn(SCENARIO_FOLDER, /\.yaml$/)) {
    const read = readScenarios(path);
    if (!read.ok) errors.push(...read.error);
    else
      for (const scenario of read.value) {
        const test = `${displayPath(path)}: ${scenario.id}`;
        for (const id of [...idsInName(scenario.id), ...(scenario.cites ?? [])]) add(id, test);
      }
  }
  for (const path of filesIn(TEST_FOLDER, /\.test\.tsx?$/)) {
    for (const { id, title } of findFactCitations(readFileSync(path, 'utf8')))
      add(id, `${displayPath(path)}: ${title}`);
  }
  return errors.length > 0
    ? err(errors)
    : ok(new Map([...found].map(([id, tests]) => [id, [...tests].sort()])));
}

/** Extracts `N-7` from a scenario name such as `N-7-paused-node-is-no-target`. */
const idsInName = (name: string): readonly string[] =>
  /^(?:CM|GX|HW|WS|F2|[A-Z])-\d+[a-z]?(?=-|$)/.exec(name) ?? [];

function filesIn(folder: string, pattern: RegExp): readonly string[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => pattern.test(name) && !/(^|[\\/])planted[\\/]/.test(name))
    .sort()
    .map((name) => join(folder, name));
}
