import { gunzipSync, strFromU8, strToU8, zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { readArchive } from '../../../src/app/classroom/instructor/retention/read-archive.ts';

const RECORDS = '{"format":"cluster-room-records"}';

const zip = (...paths: readonly string[]) =>
  zipSync(Object.fromEntries(paths.map((path) => [path, strToU8(/\brecords/.test(path) ? RECORDS : 'x')])));

/** Returns the text that is uploaded, or the error code. */
async function read(content: Uint8Array): Promise<string> {
  const body = await readArchive(new File([new Uint8Array(content)], 'Course'), () => {});
  return body.ok ? strFromU8(gunzipSync(new Uint8Array(await body.value.arrayBuffer()))) : body.error.code;
}

it.each([
  ['as it was downloaded', zip('results.xlsx', 'records.json')],
  [
    'zipped again on macOS',
    zip('__MACOSX/Course/._records.json', 'Course/results.xlsx', 'Course/records.json'),
  ],
  ['zipped again with backslashes', zip('Term\\Course\\results.xlsx', 'Term\\Course\\records.json')],
  ['reduced to its records', strToU8(RECORDS)],
  ['reduced to records with a byte order mark', strToU8(`\ufeff${RECORDS}`)],
])('finds the records of an archive %s', async (_, content) => {
  expect(await read(content)).toBe(RECORDS);
});

it('does not choose between several archives', async () => {
  expect(await read(zip('Fall/records.json', 'Spring/records.json'))).toBe('severalArchives');
});
