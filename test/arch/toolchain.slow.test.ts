import { spawnSync } from 'node:child_process';
import ts from 'typescript';
import { expect, it } from 'vitest';

const readProject = (path: string) =>
  ts.parseJsonConfigFileContent(ts.readConfigFile(path, ts.sys.readFile).config, ts.sys, process.cwd());

it('the root project references the engine, web and Node.js projects, and none is empty', () => {
  const paths = readProject('tsconfig.json').projectReferences?.map(({ path }) => path) ?? [];
  expect(paths.map((path) => path.split('.').at(-2))).toEqual(['engine', 'web', 'node']);
  for (const path of paths) expect(readProject(path).fileNames.length, path).toBeGreaterThan(60);
});

it('the compiler rejects a deliberate type error', () => {
  const args = ['node_modules/typescript-native/bin/tsc', '-p', 'test/arch/planted/types/tsconfig.json'];
  const { status, stdout } = spawnSync(process.execPath, [...args, '--pretty', 'false'], {
    encoding: 'utf8',
  });
  expect(status).not.toBe(0);
  expect(stdout).toContain("error TS2322: Type 'string' is not assignable to type 'number'");
});
