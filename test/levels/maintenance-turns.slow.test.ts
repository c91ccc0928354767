import { expect, it } from 'vitest';
import type { Design } from '#domain';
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

it('ignores the row order of an active/active pair', () => {
  const pair = getBuiltInLevel('56-design-virtual-servers');
  const design = listReferenceDesigns(pair).at(1)?.design;
  if (design === undefined) throw new Error('The challenge has no second reference design.');
  const scores = [design.sheet.virtualServers, design.sheet.virtualServers.toReversed()].map(
    (virtualServers) =>
      evaluateDesign(pair, { ...design, sheet: { ...design.sheet, virtualServers } }).scores.downtimeMinutes,
  );
  expect(new Set(scores).size).toBe(1);
});
