import type { Solution } from '../../../test/support/class/solution.ts';
import {
  getFaultyDesign,
  getGoldDesign,
  SUBMIT_DESIGN,
  testDesigns,
} from '../../../test/support/designs/challenge-runs.ts';

/** Tests a bronze design in its first half, and submits a gold design in its second half. */
export function getDesignSolution(): Solution {
  const session = testDesigns([getFaultyDesign('bronze'), getGoldDesign()]);
  session.submit(SUBMIT_DESIGN);
  return { entries: session.log(), endMs: session.frame().world.now };
}
