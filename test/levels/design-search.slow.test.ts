import { describe, expect, it } from 'vitest';
import type { Design } from '#domain';
import type { CompiledLevel } from '#levels';
import {
  awardDesignMedal,
  type DesignEvaluation,
  evaluateDesign,
  getBill,
  getChallengeRules,
  isChallenge,
  listReferenceDesigns,
} from '#session';
import { listBuiltInLevelIds } from '../../src/courseware/load-level.ts';
import { getCurrentDesign, plainRecipe, startWithRecipe } from '../support/designs/challenges.ts';
import type { Recipe } from '../support/designs/design-recipe.ts';
import { createAffordableDesign, drawDesigns } from '../support/designs/design-search.ts';
import { getBuiltInLevel } from './support.ts';

const SEARCHED_DESIGNS = Number(process.env['SEARCHED_DESIGNS'] ?? 1);
const challenges = listBuiltInLevelIds().map(getBuiltInLevel).filter(isChallenge);

const isGold = (level: CompiledLevel, { scores }: DesignEvaluation): boolean =>
  awardDesignMedal(getChallengeRules(level), scores) === 'gold';

function wins(level: CompiledLevel, recipe: Recipe): boolean {
  const design = createAffordableDesign(level, recipe, getChallengeRules(level).budget);
  return design !== null && isGold(level, evaluateDesign(level, design));
}

/** The parts and the cluster layout, without names, positions and ports. */
const getStructure = ({ devices, sheet }: Design): string =>
  JSON.stringify([devices.map(({ model }) => model).toSorted(), sheet.quorum, sheet.virtualServers.length]);

/** The least that each customer's limits allow. The inherited cluster is cheapest as it is. */
function getCheapestRecipe(level: CompiledLevel): Partial<Recipe> {
  const { maxUsersPerVirtualServer, needsFrontEnds, maintenance, sheet } = getChallengeRules(level);
  if (sheet.virtualServers.length > 0) return { server: 'server-2u', circuits: ['ups-small'] };
  const virtualServers = Math.ceil(
    level.setup.mailUsers / maxUsersPerVirtualServer,
  ) as Recipe['virtualServers'];
  return {
    virtualServers,
    passiveNodes: maintenance.length === 0 ? 0 : 1,
    frontEnds: needsFrontEnds ? 1 : 0,
  };
}

/** A winner is absurd if the loss of one server or one site takes its users down until the repair. */
const listFatalFailures = ({ trials }: DesignEvaluation) =>
  trials.flatMap(({ part, recovered }) =>
    !recovered && (part.kind === 'site' || (part.kind === 'device' && part.deviceKind === 'server'))
      ? part.name
      : [],
  );

describe.each(challenges)('challenge $id', (level) => {
  const { budget, catalog } = getChallengeRules(level);

  // Level validation checks that each of them earns gold.
  it('has reference designs with different structures', () => {
    const structures = listReferenceDesigns(level).map(({ design }) => getStructure(design));
    expect(structures.length).toBeGreaterThan(1);
    expect(new Set(structures).size).toBe(structures.length);
  });

  it('does not award gold to the cheapest working design', () => {
    const evaluation = evaluateDesign(
      level,
      getCurrentDesign(startWithRecipe(level, getCheapestRecipe(level))),
    );
    expect(evaluation.problems).toEqual([]);
    expect(isGold(level, evaluation)).toBe(false);
  });

  it('cannot afford every kind of redundancy', () => {
    const everything: Partial<Recipe> = {
      ...getCheapestRecipe(level),
      passiveNodes: 1,
      lanSwitch: 'core-switch-24',
      lanSwitches: 2,
      secondController: 'controller-2u',
      circuits: ['ups-large', 'ups-large'],
      feeds: 2,
      isMirrored: 'storage-array-mirror' in catalog.devices,
    };
    const roomy = {
      ...level,
      setup: { ...level.setup, shelf: { ...level.setup.shelf, units: 42 } },
    } as CompiledLevel;
    const design = createAffordableDesign(roomy, { ...plainRecipe, ...everything }, Number.POSITIVE_INFINITY);
    expect(design && getBill(level, design).total).toBeGreaterThan(budget);
  });

  it(`has no absurd winner among ${SEARCHED_DESIGNS} designs, and none that wins three challenges`, () => {
    let searched = 0;
    for (const { recipe, design } of drawDesigns(level)) {
      const evaluation = evaluateDesign(level, design);
      if (isGold(level, evaluation)) {
        expect(listFatalFailures(evaluation), JSON.stringify(recipe)).toEqual([]);
        const others = challenges.filter((other) => other !== level && wins(other, recipe));
        expect(others.map(({ id }) => id).slice(1), JSON.stringify(recipe)).toEqual([]);
      }
      searched += 1;
      if (searched === SEARCHED_DESIGNS) break;
    }
    expect(searched).toBe(SEARCHED_DESIGNS);
  }, 3_600_000);
});
