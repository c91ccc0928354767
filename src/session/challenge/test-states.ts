import type { Design, MaintenanceState, World } from '#domain';
import { hours } from '#kernel';
import type { CompiledLevel } from '#levels';
import { forkForFailureTest } from '../failure-test/fork.ts';
import { getInitialWorld } from '../initial-world.ts';
import { worldToScriptTarget } from '../play-script.ts';
import { DESIGN_SEED } from './build-design.ts';
import { getChallengeRules } from './design-parts.ts';

const HOURS_PER_YEAR = 8_760;
/** The time that the cluster gets to move its groups before the failure test starts. */
const SETTLING_MS = hours(1);

/** A state from which the failure test runs. */
export interface TestState {
  /** The ID of the maintenance state and the device that is down in it. Null in normal operation. */
  readonly maintenance: { readonly id: string; readonly device: string } | null;
  /** The fraction of the year that the cluster spends in this state. */
  readonly share: number;
  readonly fork: World;
}

function beginMaintenance(normal: World, { sheet }: Design, state: MaintenanceState): TestState {
  const device = state.device ?? sheet.virtualServers[0]?.activeNode ?? '';
  const target = worldToScriptTarget(normal);
  target.submit(
    state.device === undefined
      ? { type: 'shutDownComputer', node: device }
      : { type: 'injectFault', fault: 'switch', target: { kind: 'device', device } },
  );
  target.advanceTo(SETTLING_MS);
  return {
    maintenance: { id: state.id, device },
    share: state.hoursPerYear / HOURS_PER_YEAR,
    fork: forkForFailureTest(target.world()),
  };
}

/** Returns the normal state of a built design, followed by the challenge's maintenance states. */
export function listTestStates(
  challenge: CompiledLevel,
  design: Design,
  built: CompiledLevel,
): readonly TestState[] {
  const fork = forkForFailureTest(getInitialWorld(built, DESIGN_SEED));
  const states = getChallengeRules(challenge).maintenance.map((one) => beginMaintenance(fork, design, one));
  return [{ maintenance: null, share: states.reduce((rest, { share }) => rest - share, 1), fork }, ...states];
}
