import { expect, test } from 'vitest';
import { levelActivities } from '#session';
import { getPlayableKind, listPlayableIds, playRandomRun, RandomRunTotals } from '../support/random-run.ts';
import { pickFrom } from './pick-from.ts';

const allIds = listPlayableIds();
const kinds = allIds.map(getPlayableKind);
/** The first level of each kind. */
const sampledIds = allIds.filter((id, index) => kinds.indexOf(getPlayableKind(id)) === index);
const runs = Number(process.env['RANDOM_PLAYER_RUNS'] ?? sampledIds.length);

test('the random player has a level for every kind of activity', () => {
  expect(new Set(kinds)).toEqual(new Set([...Object.keys(levelActivities), 'shift', 'sandbox']));
});

test('random runs have no exception, hang or hash mismatch', async () => {
  const ids = runs > sampledIds.length ? allIds : sampledIds;
  const totals = new RandomRunTotals();
  for (let seed = 1; seed <= runs; seed += 1) {
    totals.add(playRandomRun(pickFrom(ids, seed), seed));
    // A worker that never yields loses its connection to Vitest.
    await new Promise((resolve) => setImmediate(resolve));
  }
  console.log(String(totals));
  expect(totals.failures).toEqual([]);
  expect(totals.acceptedTypes.size).toBeGreaterThan(75);
});
