import type { Verdict } from '#domain';
import type { ScenarioStep } from './scenario-schema.ts';

/**
 * Whether a rejection only means that there is nothing to do. For example, the fault has already cleared, the
 * new group is already on its owner, or the cable is already unplugged.
 */
export function isAlreadyDone(step: ScenarioStep, verdict: Verdict): boolean {
  if (verdict.ok) return false;
  const { reason } = verdict;
  return (
    step.heal !== undefined ||
    reason === 'goexchange.idle' ||
    (step.uninstall !== undefined && reason === 'goexchange.notInstalled') ||
    (step.create !== undefined && reason === 'group.sameOwner') ||
    (step.fault !== undefined && reason === 'port.empty')
  );
}
