import { expect, inject, it } from 'vitest';
import { formatResultsTable, meetsLimit } from '../perf/measure.ts';
import { measureBundleSize } from '../perf/sections/bundle-size.ts';
import { workerBrowser } from '../support/browser.ts';

it('the course map and the room stay within their size budgets', async () => {
  const sizes = await measureBundleSize(await workerBrowser(), { url: inject('baseUrl'), folder: 'dist' });
  expect(sizes.map(meetsLimit), formatResultsTable(sizes)).toEqual([true, true]);
});
