import { readFileSync } from 'node:fs';
import ts from 'typescript';
import { describe, expect, it } from 'vitest';
import { findNondeterministicCode } from '../../scripts/checks/determinism.ts';
import { findWildcardExports } from '../../scripts/checks/entry-points.ts';
import { findPhaserGlobal } from '../../scripts/checks/phaser-global.ts';
import { findRawControls } from '../../scripts/checks/raw-controls.ts';
import { findRulesVersionTests } from '../../scripts/checks/rules-version.ts';
import { findSizeViolations } from '../../scripts/checks/size-limits.ts';
import { formatFinding, readSources } from '../../scripts/checks/source-files.ts';

const FIXTURES = 'test/arch/planted';

describe('banned engine constructs', () => {
  it('are detected on exactly the marked fixture lines', () => {
    const root = `${FIXTURES}/engine-bans`;
    const [file] = readSources(root, ['src/domain']);
    const lines = readFileSync(`${root}/${file?.path}`, 'utf8').split('\n');
    const markedLines = lines.flatMap((line, index) => (line.endsWith('// banned') ? [index + 1] : []));
    const found = new Set(
      findNondeterministicCode(readSources(root, ['src/domain'])).map(({ line }) => line),
    );
    expect(markedLines.length).toBeGreaterThan(20);
    expect([...found]).toEqual(markedLines);
  });

  it('include browser and Node.js globals, which do not compile', () => {
    const { config } = ts.readConfigFile('tsconfig.engine.json', ts.sys.readFile);
    const { options } = ts.parseJsonConfigFileContent(config, ts.sys, '.');
    const program = ts.createProgram([`${FIXTURES}/engine-library/uses-the-platform.ts`], options);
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
  it('is detected in a fixture outside the rack scene', () => {
    const found = findPhaserGlobal(readSources(`${FIXTURES}/phaser-global`, ['src'])).map(formatFinding);
    expect(found).toEqual(['src/rack/model/global-type.ts:1: Phaser can be used only in src/rack/scene']);
  });
});

describe('entry points', () => {
  const { imports } = JSON.parse(readFileSync('package.json', 'utf8'));
  const planted = readSources(`${FIXTURES}/entry-points`, ['src']);

  it('must list their exports by name', () => {
    expect(findWildcardExports(planted, imports).map(formatFinding)).toEqual([
      'src/kernel/index.ts:2: an entry point must list its exports by name',
      'src/kernel/index.ts:3: an entry point must list its exports by name',
    ]);
  });
});

it('detects a test of the rules version outside the migrations and the archive', () => {
  const found = findRulesVersionTests(readSources(`${FIXTURES}/rules-version`, ['src'])).map(formatFinding);
  expect(found.map((line) => line.split(': ')[0]).sort()).toEqual([
    'src/domain/run/medal.ts:1',
    'src/domain/run/medal.ts:1',
    'src/session/score.ts:3',
    'src/session/score.ts:4',
  ]);
});

describe('raw controls', () => {
  it('are detected in a fixture outside the kit', () => {
    expect(findRawControls(readSources(`${FIXTURES}/raw-controls`, ['src'])).map(formatFinding)).toEqual([
      'src/app/home/raw.tsx:3: replace <input> with a kit component',
      'src/app/home/raw.tsx:4: replace <button> with a kit component',
      'src/app/home/raw.tsx:5: replace the class app-button with a kit component',
      'src/app/home/raw.tsx:8: replace the class app-card with a kit component',
    ]);
  });
});

describe('size limits', () => {
  it('report a file and a function that are too long, but not a long registry or long JSX', () => {
    expect(findSizeViolations(readSources(`${FIXTURES}/size`, ['src'])).map(formatFinding)).toEqual([
      'src/long-file.ts:401: file has 401 lines; the limit is 400',
      'src/long-function.ts:1: function has 74 lines; the limit is 70',
    ]);
  });
});
