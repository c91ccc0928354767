import { expect, it } from 'vitest';
import { readLtiFile } from '../../../src/cli/lti-file.ts';
import { createTempDataFolder } from './data-folder.ts';

const url = 'https://lms.test/';
const platform = { issuer: url, clientId: 'room', deployments: ['1'], login: url, token: url, keys: url };
const settings = { address: 'https://room.test/', platforms: [platform] };
const json = JSON.stringify(settings, null, '\t');

function read(content: string | Uint8Array, name = 'lti.json') {
  const { folder, output, errors } = createTempDataFolder({ [name]: content });
  return { ...readLtiFile(folder, output), printed: errors() };
}

it.each([
  ['a byte order mark', `\ufeff${json}`, 'lti.json'],
  ['UTF-16', Buffer.from(`\ufeff${json.replaceAll('\n', '\r\n')}`, 'utf16le'), 'lti.json'],
  ['no-break spaces', json.replaceAll('\t', '\u00a0'), 'lti.json'],
  ['an uppercase name', json, 'LTI.JSON'],
])('reads lti.json with %s', (_, content, name) => {
  expect(read(content, name)).toEqual({ ok: true, value: settings, printed: '' });
});

it.each([
  [/:6:4: platforms\[0\]\.clientID: .*\n {2}Did you mean "clientId"/, json.replace('clientId', 'clientID')],
  [/:8:5: .*\n {2}Enclose the value in quotation marks/, json.replace('"1"', '1')],
  [/:2:2: address: .*\n.*https/, json.replace('https://room', 'room')],
  [/:9:4: The file contains invalid JSON/, json.replace('"1"', '"1",')],
  [/:7:4: The file contains invalid JSON/, json.replace('"room",', '"room"')],
  [/:1:1: The file is empty/, ''],
  [/512 kB/, json + ' '.repeat(600_000)],
  [/nested more than \d+ levels deep/, '['.repeat(1000)],
])('rejects lti.json with %s', (message, content) => {
  expect(read(content)).toEqual({ ok: false, error: 2, printed: expect.stringMatching(message) });
});

it('reports an unreadable lti.json', () => {
  expect(read('', 'lti.json/file')).toMatchObject({
    error: 2,
    printed: expect.stringContaining('cannot be read'),
  });
});

it('warns about a duplicate key or a .txt extension, and lets the server start', () => {
  expect(read(json.replace('{', '{"platforms": [],'))).toMatchObject({
    value: settings,
    printed: expect.stringMatching(/:3:2: The key "platforms"/),
  });
  expect(read(json, 'lti.json.txt')).toMatchObject({
    value: null,
    printed: expect.stringContaining('Rename it to lti.json.'),
  });
});
