import type { Design } from '#domain';
import { hashOf, shuffled } from '#kernel';
import type { CompiledLevel } from '#levels';
import { buildDesign, getBill, getChallengeRules } from '#session';
import { getCurrentDesign, startWithDesign } from './challenges.ts';
import { createDesign, type Recipe, recipeOptions } from './design-recipe.ts';

const MAX_DRAWS = 400_000;

function drawRecipe(seed: number): Recipe {
  const choices = Object.entries(recipeOptions).map(([key, options]) => [
    key,
    shuffled<unknown>(options, seed, key)[0],
  ]);
  return Object.fromEntries(choices);
}

/** Returns a recipe's design as a trainee would submit it, or null if it does not fit or costs more than `limit`. */
export function createAffordableDesign(level: CompiledLevel, recipe: Recipe, limit: number): Design | null {
  const design = createDesign(level, recipe);
  if (design === null || getBill(level, design).total > limit) return null;
  return getCurrentDesign(startWithDesign(level, design));
}

/** Draws different designs that can be built. They cost at most the budget, because no other design can win. */
export function* drawDesigns(level: CompiledLevel): Generator<{ recipe: Recipe; design: Design }> {
  const seen = new Set<string>();
  for (let seed = 1; seed <= MAX_DRAWS; seed++) {
    const recipe = drawRecipe(seed);
    const design = createAffordableDesign(level, recipe, getChallengeRules(level).budget);
    if (design === null || seen.has(hashOf(design))) continue;
    seen.add(hashOf(design));
    if (buildDesign(level, design).ok) yield { recipe, design };
  }
}
