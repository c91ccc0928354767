import { type CheckResult, rejectIf } from '../../core/checks.ts';
import type { PortId } from '../../core/ids.ts';
import { findCableAtPort } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { getChallengeState } from '../read-design.ts';
import type { ChallengeState } from '../world.ts';

export const checkIsChallenge = ({ goal }: World): CheckResult =>
  rejectIf(goal.challenge === undefined, 'design.notAChallenge');

export function updateChallenge(tx: Tx, fields: Partial<ChallengeState>): void {
  tx.setGoal({ ...tx.world.goal, challenge: { ...getChallengeState(tx.world), ...fields } });
}

export function unplugPorts(tx: Tx, ports: readonly PortId[]): void {
  for (const port of ports) {
    const cable = findCableAtPort(tx.world, port);
    if (cable !== undefined) tx.remove('cable', cable.id);
  }
}
