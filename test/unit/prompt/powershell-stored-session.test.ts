import { expect, it } from 'vitest';
import { deserializeSession, serializeSession } from '#prompt';
import { TerminalController } from '../../../src/consoles/command-prompt/terminal-controller.ts';
import { startVariant } from '../../support/level-variants.ts';
import { openPowerShell } from '../../support/powershell-files.ts';

/** Returns the variables that `after` prints, with or without a reload between the two inputs. */
function run(before: string, after: string, isReloaded: boolean) {
  const session = startVariant('70-patch-with-a-drain');
  const first = openPowerShell(session);
  first.enter([before]);
  const { terminal } = first.get();
  const { world } = session.frame();
  const place = isReloaded
    ? deserializeSession(serializeSession(terminal.place, world), world)
    : terminal.place;
  const second = new TerminalController(session, { ...terminal, place });
  second.enter([`$env:result = "$(${after})"`]);
  return Object.fromEntries(second.get().terminal.place.variables ?? [])['result'];
}

it.each([
  ['$a = 1.5; $b = "x"; $c = $null', '$a; $b; $null -eq $c', '1.5 x True'],
  ['$env:mine = "kept"; cd C:\\Windows', '$env:mine; $pwd.Path', 'kept C:\\WINDOWS'],
  ['[int]$n = 1', '$n = "7"; $n + 1', '8'],
  ['function Add-Two($x = 3) { $x + 2 }; $b = { 4 }', 'Add-Two; & $b', '5 4'],
  ['$a = @{ 1 = "one" }; $a.self = $a; $b = $a', '$b[2] = "two"; $a.self[2]; $a[1]', 'two one'],
  ['$list = New-Object System.Collections.ArrayList', '$null = $list.Add("a"); $list.Count', '1'],
  ['$none = Get-ClusterNode | Where-Object Name -eq X', '@($none | ForEach-Object { 1 }).Count', '0'],
  ['$d = Get-Date; $o = [pscustomobject]@{ A = 1, 2 }', '$d -eq (Get-Date); $o.A[1]', 'True 2'],
  ['$n = Get-ClusterNode NODE2', '$n.NodeWeight = 0; (Get-ClusterNode NODE2).NodeWeight; $n.State', '0 Up'],
])('after %s, a reload changes nothing', (before, after, expected) => {
  expect([run(before, after, false), run(before, after, true)]).toEqual([expected, expected]);
});
