import { describe, expect, it } from 'vitest';
import { complaintsAbout } from '../support/planted-compile.ts';

const ENGINE = ['src/domain', 'src/kernel', 'node_modules/zod'];
const CONSOLES = 'src/consoles/consoles.ts';
const BOTH_LISTS = ['src/levels/index.ts', 'src/levels/console-ids.ts'];

describe('a field of a command that is only in its type', () => {
  const path = 'src/domain/cluster/commands/rename-group.ts';

  it('does not compile', () => {
    const plant = {
      path,
      find: "readonly type: 'renameGroup';",
      replace: "readonly type: 'renameGroup';\n  readonly comment?: string;",
    };
    expect(complaintsAbout(path, ENGINE, plant)).toContainEqual(expect.stringContaining("'comment'"));
    expect(complaintsAbout(path, ENGINE)).toEqual([]);
  });
});

describe('a kind of fault', () => {
  const plant = {
    path: 'src/domain/run/faults/hardware-faults.ts',
    find: 'readonly power: true;',
    replace: 'readonly power: true; readonly flood: true;',
  };

  it('does not compile while nothing says what it does', () => {
    const path = 'src/domain/run/faults/fault-specs.ts';
    expect(complaintsAbout(path, ENGINE, plant)).toContainEqual(expect.stringContaining("'flood'"));
    expect(complaintsAbout(path, ENGINE)).toEqual([]);
  });

  it('does not compile without its texts', () => {
    const path = 'src/content/values.ts';
    const followed = [...ENGINE, 'src/content', 'src/i18n'];
    expect(complaintsAbout(path, followed, plant)).toContainEqual(expect.stringContaining('faultKind.flood'));
    expect(complaintsAbout(path, followed)).toEqual([]);
  });
});

describe('a console that stands in one list only does not compile', () => {
  it('when levels can name it and no desktop has it', () => {
    const plant = {
      path: 'src/levels/console-ids.ts',
      find: '] as const',
      replace: "  'regedit',\n] as const",
    };
    expect(complaintsAbout(CONSOLES, BOTH_LISTS, plant)).toContainEqual(
      expect.stringContaining("Property 'regedit' is missing"),
    );
  });

  it('when it has a window and no level can name it', () => {
    const plant = { path: CONSOLES, find: '  services: {', replace: '  regedit: {},\n  services: {' };
    expect(complaintsAbout(CONSOLES, BOTH_LISTS, plant)).toContainEqual(
      expect.stringContaining("'regedit' does not exist in type"),
    );
  });

  it('and nothing is said of those that stand in both', () => {
    const complaints = complaintsAbout(CONSOLES, BOTH_LISTS);
    expect(complaints.filter((text) => !text.startsWith('Cannot find module'))).toEqual([]);
  });
});
