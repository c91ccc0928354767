import { describe, expect, it } from 'vitest';
import { getTypeErrors } from '../support/type-errors.ts';

const ENGINE = ['src/domain', 'src/kernel', 'node_modules/zod'];
const CONSOLES = 'src/consoles/consoles.ts';
const CONSOLE_ID_FILES = ['src/levels/index.ts', 'src/levels/console-ids.ts'];

describe("a command field that is missing from the command's schema", () => {
  const path = 'src/domain/cluster/commands/rename-group.ts';

  it('causes a compile error', () => {
    const mutation = {
      path,
      find: "readonly type: 'renameGroup';",
      replace: "readonly type: 'renameGroup';\n  readonly comment?: string;",
    };
    expect(getTypeErrors(path, ENGINE, mutation)).toContainEqual(expect.stringContaining("'comment'"));
    expect(getTypeErrors(path, ENGINE)).toEqual([]);
  });
});

describe('a new fault kind', () => {
  const mutation = {
    path: 'src/domain/hardware/faults.ts',
    find: '  power: powerFault,',
    replace: '  power: powerFault, flood: powerFault,',
  };

  it('does not compile without its translation keys', () => {
    const path = 'src/content/values.ts';
    const includedPaths = [...ENGINE, 'src/content', 'src/i18n'];
    expect(getTypeErrors(path, includedPaths, mutation)).toContainEqual(
      expect.stringContaining('faultKind.flood'),
    );
    expect(getTypeErrors(path, includedPaths)).toEqual([]);
  });
});

describe('a new resource type', () => {
  const mutation = {
    path: 'src/domain/cluster/resource-types/exchange-types.ts',
    find: '  [MTA_TYPE]: mtaType,',
    replace: '  [MTA_TYPE]: mtaType, NNTP: optionalProtocolType,',
  };

  it.each([
    ['its name', 'src/content/resource-type-text.ts'],
    ["Exchange's online check", 'src/domain/exchange/resource-dll.ts'],
  ])('does not compile without %s', (_, path) => {
    const includedPaths = [...ENGINE, 'src/content', 'src/i18n'];
    expect(getTypeErrors(path, includedPaths, mutation)).toContainEqual(expect.stringContaining("'NNTP'"));
  });
});

describe('a job kind', () => {
  it('does not compile unless a subject finishes it', () => {
    const path = 'src/domain/engine/handlers.ts';
    const mutation = {
      path: 'src/domain/disks/subject.ts',
      find: 'formatVolume: finishFormatVolume,',
      replace: '',
    };
    expect(getTypeErrors(path, ENGINE, mutation)).toContainEqual(expect.stringContaining("'formatVolume'"));
    expect(getTypeErrors(path, ENGINE)).toEqual([]);
  });
});

describe('a new kind of level', () => {
  const table = 'src/session/activities.ts';
  const mutation = {
    path: table,
    find: "| 'challenge' | 'year';",
    replace: "| 'challenge' | 'year' | 'drill';",
  };

  it.each([
    ['its row in the table of activities', table],
    ['the flag that a class stores for it', 'src/classroom/lab-activity.ts'],
  ])('does not compile without %s', (_, path) => {
    expect(getTypeErrors(path, [table, 'src/session/index.ts'], mutation)).toContainEqual(
      expect.stringContaining("'drill'"),
    );
  });
});

describe('the console registry', () => {
  it('does not compile if a console ID has no entry', () => {
    const mutation = {
      path: 'src/levels/console-ids.ts',
      find: '] as const',
      replace: "  'regedit',\n] as const",
    };
    expect(getTypeErrors(CONSOLES, CONSOLE_ID_FILES, mutation)).toContainEqual(
      expect.stringContaining("Property 'regedit' is missing"),
    );
  });

  it('does not compile if an entry has no console ID', () => {
    const mutation = { path: CONSOLES, find: '  services: {', replace: '  regedit: {},\n  services: {' };
    expect(getTypeErrors(CONSOLES, CONSOLE_ID_FILES, mutation)).toContainEqual(
      expect.stringContaining("'regedit' does not exist in type"),
    );
  });

  it('compiles if the entries match the console IDs', () => {
    const errors = getTypeErrors(CONSOLES, CONSOLE_ID_FILES);
    expect(errors.filter((text) => !text.startsWith('Cannot find module'))).toEqual([]);
  });
});
