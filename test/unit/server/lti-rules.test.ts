import { describe, expect, it } from 'vitest';
import { parseLtiSettings } from '#server';
import { isAllowedGradeUrl } from '../../../src/server/lti/platforms.ts';
import { computeScoreToReport } from '../../../src/server/lti/result.ts';

const platform = {
  issuer: 'https://lms.test',
  clientId: 'c',
  deployments: ['1'],
  login: 'https://lms.test/auth',
  token: 'https://logon.test/token',
  keys: 'https://lms.test/keys',
};

describe('lti.json', () => {
  it('specifies the server address and the registered platforms', () => {
    const settings = { address: 'https://room.test/class', platforms: [platform] };
    expect(parseLtiSettings(JSON.stringify(settings))).toEqual({
      ok: true,
      value: { ...settings, address: 'https://room.test/class/' },
    });
  });

  it.each([
    ['invalid JSON', '{', /JSON/],
    ['no address', { platforms: [] }, /^address: /],
    ['a non-HTTP address', { address: 'file:///x', platforms: [] }, /^address: must be a URL/],
    [
      'no deployment',
      { address: 'https://a.test', platforms: [{ ...platform, deployments: [] }] },
      /^platforms\.0\.deployments: /,
    ],
    [
      'a misspelled key',
      { address: 'https://a.test', platforms: [], plattforms: 1 },
      /^the file: .*plattforms/,
    ],
  ])('with %s produces an error that identifies the problem', (_, file, problem) => {
    const read = parseLtiSettings(typeof file === 'string' ? file : JSON.stringify(file));
    expect(read.ok ? '' : read.error).toMatch(problem);
  });
});

it('sends grades only to registered hosts', () => {
  const isAllowed = (address: string, grades?: string[]) =>
    isAllowedGradeUrl(grades === undefined ? platform : { ...platform, grades }, address);
  expect(isAllowed('https://lms.test/items/1')).toBe(true);
  expect(isAllowed('https://logon.test/items/1')).toBe(true);
  expect(isAllowed('http://lms.test/items/1')).toBe(false);
  expect(isAllowed('https://lms.test:444/items/1')).toBe(false);
  expect(isAllowed('https://lms.test.elsewhere.test/')).toBe(false);
  expect(isAllowed('no address')).toBe(false);
  expect(isAllowed('https://school.test/items/1')).toBe(false);
  expect(isAllowed('https://school.test/items/1', ['https://school.test'])).toBe(true);
});

it('grades the latest finished run, or the current progress if no run has finished', () => {
  const runs = [
    { points: 0, isOver: false },
    { points: 34, isOver: false },
    null,
    { points: 100, isOver: true },
    { points: 34, isOver: false },
    { points: 0, isOver: true },
  ];
  let result = '';
  const results = runs.map((run) => {
    result = computeScoreToReport(result, run);
    return result;
  });
  expect(results).toEqual([
    '',
    '34 InProgress',
    '34 InProgress',
    '100 Completed',
    '100 Completed',
    '0 Completed',
  ]);
});
