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
    /** Whether it was a warning about a drive that then failed. The failure is an incident of its own. */
    readonly isSuperseded: boolean;
  };

/** Lists the incidents of the year, oldest first. */
export function listYearIncidents(world: World): readonly IncidentStatus[] {
  const { entries, open } = world.ledger;
  const outages = [...entries, ...Object.values(open)];
  const faults = listInjectedFaults(world);
  return getYear(world).incidents.flatMap((incident) => {
    const fault = faults.find(({ id }) => id === incident.id);
    if (fault === undefined) return [];
    const { id, faultKind, hit, at, repairedAt } = fault;
    const isSuperseded =
      faultKind === 'predictive' &&
      faults.some(
        (one) => one.hit === hit && one.at > at && one.at < (repairedAt ?? Number.POSITIVE_INFINITY),
      );
    return {
      ...incident,
      ...fault,
      isOpen: !isSuperseded && repairedAt === null && !faultSpecs[faultKind].healed(world, hit),
      outageAt: outages.find(({ cause }) => cause.kind === 'fault' && cause.fault === id)?.from ?? null,
      isSuperseded,
    };
  });
}

/** Whether the trainee owes the customer a diagnosis. The cause of a power or site failure is no secret. */
export const needsDiagnosis = ({ source, outageAt, diagnosis, isExplained }: IncidentStatus): boolean =>
  outageAt !== null &&
  diagnosis === null &&
  !isExplained &&
  (source === 'hardware' || source === 'software' || source === 'proposal');
