import { expect, it } from 'vitest';
import { interpretRoster } from '../../../src/app/classroom/instructor/roster/interpret-roster.ts';
import { separateNamesakes } from '../../../src/app/classroom/instructor/roster/namesakes.ts';
import {
  listNewDetails,
  type NamedDetails,
  proposeDetailColumns,
  readDetails,
} from '../../../src/app/classroom/instructor/roster/roster-details.ts';
import { listNames, selectRows } from '../../../src/app/classroom/instructor/roster/roster-rows.ts';

function importText(text: string, known: readonly NamedDetails[] = []) {
  const { rows: read, settings } = interpretRoster({ kind: 'text', text });
  if (!read.ok) expect.fail();
  const detailed = readDetails(read.value, proposeDetailColumns(read.value, settings.headerRow));
  const rows = selectRows(
    separateNamesakes(detailed, known),
    known.map(({ name }) => name),
  );
  const skipped = rows.slice(settings.headerRow).map((row) => row.skipped);
  return { names: listNames(rows), details: listNewDetails(rows, known), skipped };
}

const NAMESAKES = 'Name,Student ID\nAnna Berg,007\nAnna Berg,008\nAnna Berg,007\nBo Li,009';

it.each([
  'First name,Last name,ID number,Email address\nAnna,Berg,007,anna@example.org',
  'Nr.;NAME;E-Mail;MATRIKELNUMMER\r\n\r\n1;Berg, Anna; anna@example.org ;="007"',
  'Student\tID\tSIS User ID\nAnna Berg <anna@example.org>\t31\t007',
])('reads the ID and the email address from %j', (text) => {
  expect(importText(text).details).toEqual([
    { name: 'Anna Berg', studentId: '007', email: 'anna@example.org' },
  ]);
});

it('keeps a trainee whose ID is missing or invalid', () => {
  const text = `Name,ID\nAnna Berg,-\nBo Li,#N/A\nCy Young,${'7'.repeat(101)}`;
  expect(importText(text)).toMatchObject({ names: ['Anna Berg', 'Bo Li', 'Cy Young'], details: [] });
});

it('numbers namesakes, and recognizes them in a later import in any order', () => {
  const { names, details } = importText(NAMESAKES);
  expect(names).toEqual(['Anna Berg 1', 'Anna Berg 2', 'Bo Li']);
  expect(importText('Name,ID\nAnna Berg,010\nAnna Berg,008\nAnna Berg,007', details)).toMatchObject({
    skipped: [null, 'known', 'known'],
    details: [{ name: 'Anna Berg 3', studentId: '010' }],
  });
});

it('separates namesakes by email address, but does not merge people who share one', () => {
  const text = 'Name,Email\nAnna Berg,a@example.org\nAnna Berg,b@example.org\nBo Li,b@example.org';
  expect(importText(text).names).toEqual(['Anna Berg 1', 'Anna Berg 2', 'Bo Li']);
});

it('completes a known trainee, unless several rows could be theirs', () => {
  expect(importText(NAMESAKES, [{ name: 'Anna Berg' }, { name: 'Bo Li' }])).toEqual({
    names: [],
    skipped: ['duplicate', 'duplicate', 'duplicate', 'known'],
    details: [{ name: 'Bo Li', studentId: '009' }],
  });
});

it('does not add a renamed trainee again', () => {
  expect(importText('Name,ID\nBo Li,009', [{ name: 'Bo Wang', studentId: '009' }]).skipped).toEqual([
    'sameId',
  ]);
});
