import { describe, expect, it } from 'vitest';
import { complaintsAbout } from '../support/planted-compile.ts';

const ENGINE = ['src/domain', 'src/kernel', 'node_modules/zod'];
const CONSOLES = 'src/consoles/consoles.ts';
const BOTH_LISTS = ['src/levels/index.ts', 'src/levels/console-ids.ts'];

describe("a command field that is missing from the command's schema", () => {
  const path = 'src/domain/cluster/commands/rename-group.ts';

  it('causes a compile error', () => {
    const plant = {
      path,
      find: "readonly type: 'renameGroup';",
      replace: "readonly type: 'renameGroup';\n  readonly comment?: string;",
    };
    expect(complaintsAbout(path, ENGINE, plant)).toContainEqual(expect.stringContaining("'comment'"));
    expect(complaintsAbout(path, ENGINE)).toEqual([]);
  });
});

describe('a new fault kind', () => {
  const plant = {
    path: 'src/domain/run/faults/hardware-faults.ts',
    find: 'readonly power: true;',
    replace: 'readonly power: true; readonly flood: true;',
  };

  it('does not compile without a fault spec', () => {
    const path = 'src/domain/run/faults/fault-specs.ts';
    expect(complaintsAbout(path, ENGINE, plant)).toContainEqual(expect.stringContaining("'flood'"));
    expect(complaintsAbout(path, ENGINE)).toEqual([]);
  });

  it('does not compile without its translation keys', () => {
    const path = 'src/content/values.ts';
    const followed = [...ENGINE, 'src/content', 'src/i18n'];
    expect(complaintsAbout(path, followed, plant)).toContainEqual(expect.stringContaining('faultKind.flood'));
    expect(complaintsAbout(path, followed)).toEqual([]);
  });
});

describe('the console registry', () => {
  it('does not compile if a console ID has no entry', () => {
    const plant = {
      path: 'src/levels/console-ids.ts',
      find: '] as const',
      replace: "  'regedit',\n] as const",
    };
    expect(complaintsAbout(CONSOLES, BOTH_LISTS, plant)).toContainEqual(
      expect.stringContaining("Property 'regedit' is missing"),
    );
  });

  it('does not compile if an entry has no console ID', () => {
    const plant = { path: CONSOLES, find: '  services: {', replace: '  regedit: {},\n  services: {' };
    expect(complaintsAbout(CONSOLES, BOTH_LISTS, plant)).toContainEqual(
      expect.stringContaining("'regedit' does not exist in type"),
    );
  });

  it('compiles if the entries match the console IDs', () => {
    const complaints = complaintsAbout(CONSOLES, BOTH_LISTS);
    expect(complaints.filter((text) => !text.startsWith('Cannot find module'))).toEqual([]);
  });
});
