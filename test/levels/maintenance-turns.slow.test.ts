import { expect, it } from 'vitest';
import { type Design, defaultTiming } from '#domain';
import { evaluateDesign, getChallengeRules, listReferenceDesigns } from '#session';
import { getBuiltInLevel } from './support.ts';

const level = getBuiltInLevel('60-design-for-maintenance');

/** Two virtual servers share their only standby node, which suffices only while NODE1 is in maintenance. */
const rows = [
  { activeNode: 'NODE1', standbyNodes: ['NODE4', 'NODE5'] },
  { activeNode: 'NODE2', standbyNodes: ['NODE5'] },
  { activeNode: 'NODE3', standbyNodes: ['NODE5'] },
] as const;

function score(virtualServers: Design['sheet']['virtualServers']) {
  const [design] = listReferenceDesigns(level).map((one) => one.design);
  if (design === undefined) throw new Error('The challenge has no reference design.');
  return evaluateDesign(level, { ...design, sheet: { ...design.sheet, virtualServers } }).scores;
}

it('gives a design that is tuned to one node no gold, in any order of its rows', () => {
  const tuned = score(rows);
  expect(tuned.downtimeMinutes).toBeGreaterThan(getChallengeRules(level).targetMinutes);
  expect(score([rows[1], rows[0], rows[2]])).toEqual(tuned);
});

it('ignores the row order of an active/active pair, except in a level of release 802e4b09', () => {
  const pair = getBuiltInLevel('56-design-virtual-servers');
  const { buildsInRackOrder: _order, ...challenge } = getChallengeRules(pair);
  const released = { ...pair, setup: { ...pair.setup, challenge, timing: defaultTiming } };
  const design = listReferenceDesigns(pair).at(1)?.design;
  if (design === undefined) throw new Error('The challenge has no second reference design.');
  const scoreBothOrders = (version: typeof pair) =>
    [design.sheet.virtualServers, design.sheet.virtualServers.toReversed()].map(
      (virtualServers) =>
        evaluateDesign(version, { ...design, sheet: { ...design.sheet, virtualServers } }).scores
          .downtimeMinutes,
    );
  expect(new Set(scoreBothOrders(pair)).size).toBe(1);
  expect(scoreBothOrders(released)).toEqual([5.3, 6.3]);
});
