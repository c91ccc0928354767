import type { World } from '../core/world.ts';
import { faultSpecs } from '../run/faults/fault-specs.ts';
import { listInjectedFaults } from '../run/faults/injected-faults.ts';
import type { InjectedFault } from '../run/goal.ts';
import type { YearIncident } from './world.ts';
import { getYear } from './year-state.ts';

export type IncidentStatus = YearIncident &
  InjectedFault & {
    /** Whether the fault is still present. */
    readonly isOpen: boolean;
    /** The start of the first downtime that it caused, or null if it has caused none. */
    readonly outageAt: number | null;
  };

/** Lists the incidents of the year, oldest first. */
export function listYearIncidents(world: World): readonly IncidentStatus[] {
  const { entries, open } = world.ledger;
  const outages = [...entries, ...Object.values(open)];
  return getYear(world).incidents.flatMap((incident) =>
    listInjectedFaults(world)
      .filter(({ id }) => id === incident.id)
      .map((fault) => ({
        ...incident,
        ...fault,
        isOpen: fault.repairedAt === null && !faultSpecs[fault.faultKind].healed(world, fault.hit),
        outageAt:
          outages.find(({ cause }) => cause.kind === 'fault' && cause.fault === fault.id)?.from ?? null,
      })),
  );
}

/** Whether the trainee owes the customer a diagnosis. The cause of a power or site failure is no secret. */
export const needsDiagnosis = ({ source, outageAt, diagnosis, isExplained }: IncidentStatus): boolean =>
  outageAt !== null &&
  diagnosis === null &&
  !isExplained &&
  (source === 'hardware' || source === 'software' || source === 'proposal');
