import { describe, expect, it } from 'vitest';
import type { LocatedClue } from '#domain';
import { listDeclaredClues, locateClues, type Session } from '#session';
import { currentLabIds } from '../support/current-labs.ts';
import { startVariant } from '../support/level-variants.ts';
import { getBuiltInLevel } from './support.ts';
import { playTyped } from './typed-run.ts';

const PATCH = '70-patch-with-a-drain';

/** Types the cmdlet that shows a clue, and returns whether the output contains it. */
function isShownByCmdlet(session: Session, clue: LocatedClue): boolean {
  if (clue.kind === 'event') {
    const filter = `@{ LogName = '${clue.log}'; Id = ${clue.id} }`;
    const line = `(Get-WinEvent -FilterHashtable ${filter} -MaxEvents 1).Id`;
    return playTyped(session, [`${clue.computer}> ${line}`]) === String(clue.id);
  }
  if (clue.kind === 'clusterLog') {
    const line = `Get-ClusterLog ${clue.computer} | Select-String ${clue.entry}`;
    return playTyped(session, [`${clue.computer}> ${line}`]).includes('Cluster.log');
  }
  if (clue.kind !== 'command') return false;
  const output = playTyped(session, [`${clue.computer}> ${clue.line}`]);
  return clue.lacks === undefined
    ? output.includes(clue.shows ?? expect.fail())
    : !output.includes(clue.lacks);
}

const causes = currentLabIds.flatMap((level) =>
  (getBuiltInLevel(level).setup.causes ?? [])
    .filter(({ role }) => role === 'root' || role === 'contributing')
    .map((cause) => ({ level, id: cause.id, variants: cause.for === undefined ? [] : [cause.for] })),
);

/** Cluster cmdlets need quorum, so the trainee must restore access before they show these causes. */
const NEEDS_QUORUM = ['witness-lost', 'no-votes'];

it.each(causes)('cmdlets show the clues to $id in $level', ({ level, id, variants }) => {
  const session = startVariant(level, ...variants);
  const declared = listDeclaredClues(session.level, id).filter(({ kind }) =>
    ['command', 'event', 'clusterLog'].includes(kind),
  );
  const shown = new Set<number>();
  for (let minute = 0; minute < 10 && shown.size < declared.length; minute++) {
    if (minute === 3 && NEEDS_QUORUM.includes(id))
      playTyped(session, ['NODE3> Start-ClusterNode -ForceQuorum']);
    locateClues(session.level, session.frame().world)
      .filter(({ cause }) => cause === id)
      .forEach((clue, index) => {
        if (isShownByCmdlet(session, clue)) shown.add(index);
      });
    playTyped(session, [1]);
  }
  expect(shown.size).toBeGreaterThan(0);
  expect(shown.size).toBe(declared.length);
});

const listStrings = (value: unknown): readonly string[] =>
  typeof value === 'string' ? [value] : Object.values(value ?? {}).flatMap(listStrings);

const listCode = (text: unknown): readonly string[] =>
  listStrings(text).flatMap((line) => [...line.matchAll(/`([^`]+)`/g)].map(([, code = '']) => code));

describe.each(currentLabIds)('the commands in %s', (id) => {
  const { texts, clues = {} } = getBuiltInLevel(id);
  const code = listCode(texts['en']);

  it('are the same in German', () => {
    expect(new Set(listCode(texts['de']))).toEqual(new Set(code));
  });

  it('use no program that a cmdlet replaces', () => {
    const lines = Object.values(clues).flatMap((list) =>
      list.flatMap((one) => ('line' in one ? one.line : [])),
    );
    const programs = /^(?:sc|findstr|type|shutdown|ping|net|ipconfig)\b/;
    expect([...code, ...lines].filter((line) => programs.test(line))).toEqual([]);
  });

  it('run without an error, if they only read', () => {
    const session = startVariant(id, ...(causes.find(({ level }) => level === id)?.variants ?? []));
    for (const line of code.filter((one) => /^(?:Get|Test)-(?!Cluster -Node)\w+ /.test(one)))
      expect(playTyped(session, [line]), line).not.toMatch(/powershell:(?!event\.(?:running|stopped))/);
  });
});

it('the restart and update check in the patching hints work', () => {
  const session = startVariant(PATCH);
  playTyped(session, [
    'Suspend-ClusterNode NODE2 -Drain -Wait',
    'NODE2> wusa C:\\Updates\\KB5099001.msu /quiet /norestart',
    'NODE2> Restart-Computer NODE2 -Force',
    8,
  ]);
  expect(playTyped(session, ['(Get-ClusterNode NODE2).State'])).toBe('Paused');
  expect(playTyped(session, ['(Get-HotFix -ComputerName NODE1,NODE2).Source'])).toBe('NODE2');
});
