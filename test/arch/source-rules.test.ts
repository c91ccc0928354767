import { readFileSync } from 'node:fs';
import ts from 'typescript';
import { describe, expect, it } from 'vitest';
import { ENGINE_FOLDERS, findEngineBans } from '../../scripts/checks/engine-bans.ts';
import { findPhaserGlobal } from '../../scripts/checks/phaser-global.ts';
import { findSizeExcess } from '../../scripts/checks/size-limits.ts';
import { readSources, showFinding } from '../../scripts/checks/source-files.ts';
import sizeDebt from './size-debt.json' with { type: 'json' };

/** Line limits for components that exceed the maximum function length. Do not add entries to this list. */
const SIZE_DEBT: Readonly<Record<string, number>> = sizeDebt;

const PLANTED = 'test/arch/planted';
const everything = readSources('.', ['src', 'scripts', 'test'], /^test\/arch\/planted\//);
const product = everything.filter(({ path }) => path.startsWith('src/'));

describe('source checks', () => {
  it('scan all product source files', () => {
    expect(product.length).toBeGreaterThan(60);
    for (const folder of ENGINE_FOLDERS) {
      expect(
        product.filter(({ path }) => path.startsWith(`${folder}/`)),
        folder,
      ).not.toEqual([]);
    }
  });
});

describe('banned engine constructs', () => {
  it('do not occur in the engine', () => {
    expect(findEngineBans(readSources('.', ENGINE_FOLDERS)).map(showFinding)).toEqual([]);
  });

  it('are detected on exactly the marked fixture lines', () => {
    const root = `${PLANTED}/engine-bans`;
    const [file] = readSources(root, ['src/domain']);
    const lines = readFileSync(`${root}/${file?.path}`, 'utf8').split('\n');
    const planted = lines.flatMap((line, index) => (line.endsWith('// banned') ? [index + 1] : []));
    const found = new Set(findEngineBans(readSources(root, ['src/domain'])).map(({ line }) => line));
    expect(planted.length).toBeGreaterThan(20);
    expect([...found]).toEqual(planted);
  });

  it('include browser and Node.js globals, which do not compile', () => {
    const { config } = ts.readConfigFile('tsconfig.engine.json', ts.sys.readFile);
    const { options } = ts.parseJsonConfigFileContent(config, ts.sys, '.');
    const program = ts.createProgram([`${PLANTED}/engine-library/uses-the-platform.ts`], options);
    const messages = ts
      .getPreEmitDiagnostics(program)
      .map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, ' '))
      .join('\n');
    for (const name of [
      'document',
      'window',
      'setTimeout',
      'process',
      'performance',
      'fetch',
      'crypto',
      'console',
    ]) {
      expect(messages).toContain(`Cannot find name '${name}'`);
    }
  });
});

describe('the Phaser global', () => {
  it('is used only in the rack scene', () => {
    expect(findPhaserGlobal(product).map(showFinding)).toEqual([]);
  });

  it('is detected in a fixture outside the rack scene', () => {
    const found = findPhaserGlobal(readSources(`${PLANTED}/phaser-global`, ['src'])).map(showFinding);
    expect(found).toEqual(['src/rack/model/global-type.ts:1: Phaser can be used only in src/rack/scene']);
  });
});

describe('size limits', () => {
  const excesses = findSizeExcess(everything);

  it('are met by all files except those in size-debt.json', () => {
    const unknown = excesses.filter(({ path, lines }) => lines > (SIZE_DEBT[path] ?? 0));
    expect(unknown.map(showFinding)).toEqual([]);
  });

  it('have no obsolete exceptions in size-debt.json', () => {
    const owing = new Set(excesses.map(({ path }) => path));
    expect(Object.keys(SIZE_DEBT).filter((path) => !owing.has(path))).toEqual([]);
  });

  it('reject a file and a function that are too long', () => {
    expect(findSizeExcess(readSources(`${PLANTED}/size`, ['src'])).map(showFinding)).toEqual([
      'src/long-file.ts:401: file has 401 lines; the limit is 400',
      'src/long-function.ts:1: function has 74 lines; the limit is 70',
    ]);
  });
});
