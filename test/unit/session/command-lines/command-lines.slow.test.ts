import { execFileSync, spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import type { Command, CommandType, World } from '#domain';
import {
  type CommandLines,
  createSession,
  findCommandLines,
  runScriptOnTarget,
  worldToScriptTarget,
} from '#session';
import { listBuiltInLevelIds } from '../../../../src/courseware/load-level.ts';
import { formattersByShell } from '../../../../src/session/guides/lines/command-lines.ts';
import { getBuiltInLevel } from '../../../levels/support.ts';
import { roomWithShelf } from '../../../support/shelf.ts';
import { expectLinesToMatch, withoutGoal } from '../../../support/typed-lines.ts';
import { rehearsals } from './rehearsals.ts';

const checked: (CommandLines & { readonly type: CommandType })[] = [];

function check(world: World, command: Command) {
  const result = expectLinesToMatch(world, command);
  if (result.typed !== null) checked.push({ ...result.typed, type: command.type });
  return result;
}

const start = (id: string) => createSession({ level: getBuiltInLevel(id), seed: 1 });

describe('typing the lines of a command has the same result as issuing it', () => {
  it.each(rehearsals)('for $name in $level', ({ level, steps, hasShelf }) => {
    let world = withoutGoal(start(level).frame().world);
    if (hasShelf) world = { ...world, shelf: roomWithShelf().shelf };
    for (const step of steps) {
      if ('begun' in step) {
        const target = worldToScriptTarget(world);
        expect(target.submit(step.begun)).toMatchObject({ ok: true });
        world = target.world();
        continue;
      }
      const command = 'type' in step ? step : 'given' in step ? step.given : step.none;
      const result = check(world, command);
      if (!('given' in step))
        expect.soft(result.typed !== null, JSON.stringify(command)).toBe('type' in step);
      world = result.world;
    }
  });

  it.each(listBuiltInLevelIds())('in the solution of %s', (id) => {
    const session = start(id);
    const target = worldToScriptTarget(session.frame().world);
    const submit = (command: Command) => {
      const world = target.world();
      if (target.query(command).ok && findCommandLines(world, command) !== null)
        check(withoutGoal(world), command);
      return target.submit(command);
    };
    runScriptOnTarget({ ...target, submit }, session.level.reference, session.level.setup.deadlineMs + 1);
  });
});

describe('of the lines that were typed', () => {
  it.each(['cmd', 'powershell'] as const)(
    'there is an example of every type that has lines in %s',
    (shell) => {
      const types = [...formattersByShell[shell].keys()];
      expect(
        types.filter((type) => !checked.some((one) => one.type === type && one.shell === shell)),
      ).toEqual([]);
    },
  );

  const env = { ...process.env, POWERSHELL_TELEMETRY_OPTOUT: '1', POWERSHELL_UPDATECHECK: 'Off' };

  it.runIf(spawnSync('pwsh', ['-Version'], { env }).status === 0)(
    'PowerShell parses each as one statement',
    () => {
      const lines = checked.flatMap((one) =>
        one.shell === 'powershell' && one.lines[0] !== 'diskpart' ? one.lines : [],
      );
      // A variable or a script block in a line would be a user's text that has become code.
      const script = `foreach ($line in [Console]::In.ReadToEnd() | ConvertFrom-Json) {
      $errors = $null
      $ast = [Management.Automation.Language.Parser]::ParseInput($line, [ref]$null, [ref]$errors)
      $code = $ast.FindAll({ $args[0].GetType().Name -match 'Variable|Expandable|SubExpression|BlockExpression|Redirection' }, $true)
      if ($errors -or $code -or $ast.EndBlock.Statements.Count -ne 1) { $line }
    }`;
      const invalid = ["Get-Cluster 'a", 'Get-Cluster $a', 'Get-Cluster a;b'];
      const input = JSON.stringify([...new Set(lines), ...invalid]);
      const output = execFileSync('pwsh', ['-NoProfile', '-Command', script], {
        input,
        env,
        encoding: 'utf8',
      });
      expect(output.trim().split(/\r?\n/)).toEqual(invalid);
    },
  );
});
