import { expect, it, vi } from 'vitest';
import { packValue, parseSuspendData, ScormConnection, serializeSuspendData, unpackValue } from '#lms';
import { MockScormPlatform } from '../../support/lms/mock-scorm-platform.ts';

/** Suspend data in the version 1 format, which an LMS can retain for years. */
const VERSION_1_DATA =
  '1iwYuCMuzMjDUTcssKi7RhfV7daINdIi3Emqkn7-Lq6E-cF2bIcx0H0c_3eBwQ30jkB-UfA_vATWaFB61TVJ4NKNPKRYA';

it('decodes version 1 data and returns undefined for corrupt data', () => {
  const command = { type: 'connectCable', cableKind: 'lan', from: 'NODE1/nic1', to: 'LAN-SW1/2' };
  const value = ['run:01-first-cluster', [0, command], 'Müller → ☎'];
  expect(unpackValue(VERSION_1_DATA)).toEqual(value);
  expect(unpackValue(packValue(value))).toEqual(value);
  for (const text of ['', '1', '9abc', VERSION_1_DATA.slice(0, 40), `1${'ä'.repeat(9)}`])
    expect(unpackValue(text)).toBeUndefined();
});

it('skips a part that does not fit and still includes later, smaller parts', () => {
  const parts = ['a'.repeat(10), 'b'.repeat(50), 'c'.repeat(10)];
  const { text, left } = serializeSuspendData({ writer: 'me', parts }, 30);
  expect(left).toEqual([parts[1]]);
  expect(parseSuspendData(text)).toEqual({ writer: 'me', parts: [parts[0], parts[2]] });
});

const host = () => ({ now: () => 0, schedule: vi.fn(() => () => {}), onStatusChange: vi.fn() });
const open = (page: unknown, version: '1.2' | '2004' = '1.2') =>
  ScormConnection.open(page as Window, version, host());

it('finds the SCORM API in parent frames and in the opener window', () => {
  const top = new MockScormPlatform('1.2').page();
  expect(open({ parent: { parent: top } })).not.toBeNull();
  expect(open({ parent: { opener: { parent: new MockScormPlatform('1.2').page() } } })).not.toBeNull();
  const alone: Record<string, unknown> = {};
  alone['parent'] = alone;
  expect(open(alone)).toBeNull();
  const foreign = new Proxy(
    {},
    {
      get: () => {
        throw new Error('Cross-origin access denied');
      },
    },
  );
  expect(open({ parent: foreign, opener: foreign })).toBeNull();
});

it.each(['1.2', '2004'] as const)(
  'reconnects after a reload, but not after the session is terminated (SCORM %s)',
  (version) => {
    const parent = new MockScormPlatform(version).page();
    expect(open({ parent }, version)).not.toBeNull();
    const reloaded = open({ parent }, version);
    reloaded?.close();
    expect(reloaded).not.toBeNull();
    expect(open({ parent }, version)).toBeNull();
  },
);
