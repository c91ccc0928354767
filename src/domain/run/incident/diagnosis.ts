import { getGenerationRules } from '../../core/generation.ts';
import { rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { listAllStores } from '../../exchange/stores.ts';
import { listInjectedFaults } from '../faults/injected-faults.ts';
import type { InjectedFault } from '../goal.ts';
import { listFaultCauseKinds, listFaultComponents } from './fault-causes.ts';
import {
  type CauseKind,
  type CauseRole,
  causeRoles,
  type Diagnosis,
  type IncidentCause,
  MAX_DIAGNOSES,
} from './incident.ts';

/** The components that are neither devices nor cluster objects. */
export const serviceComponents = ['service-account', 'active-directory', 'dns-service', 'router'] as const;

/** For some kinds of cause, the more general kind that is always true as well. */
const broaderKinds: Readonly<Partial<Record<CauseKind, CauseKind>>> = {
  systemDiskFailure: 'hardwareFailure',
  dnsServerAddress: 'adapterSettings',
  offloading: 'adapterSettings',
  groupPolicy: 'accountRights',
  exchangeGroups: 'accountRights',
  witnessAccess: 'accountRights',
};

/** A component that an incident report can name. */
export interface IncidentComponent {
  readonly kind: 'device' | 'network' | 'group' | 'resource' | 'storageGroup' | 'store' | 'service';
  /** The object's name, or one of `serviceComponents`. */
  readonly name: string;
}

export interface GradedDiagnosis extends Diagnosis {
  /** `partial` means that only the component or only the cause is correct, or that the trigger was named. */
  readonly grade: 'correct' | 'partial' | 'incorrect';
  readonly isComponentCorrect: boolean;
  readonly isCauseCorrect: boolean;
  /** Present if the report describes a cause that occurred but is not a root cause. */
  readonly namedRole?: Exclude<CauseRole, 'root'>;
  /** Present if the report is correct because it describes an injected fault. */
  readonly isInjected?: true;
  /**
   * In a real-time shift, the result for each incident. `grade` is then `partial` unless all of them are correct or
   * all are incorrect, and the other fields describe the first diagnosis.
   */
  readonly incidents?: readonly DiagnosedIncident[];
}

/** An incident of a real-time shift: a root cause that occurred, or an injected fault that interrupted users. */
export interface ShiftIncident {
  /** The ID of the cause or fault. */
  readonly id: string;
  readonly at: number;
}

export interface DiagnosedIncident extends ShiftIncident {
  /** Null if the report did not cover the incident. */
  readonly diagnosis: Omit<GradedDiagnosis, 'incidents'> | null;
}

/** Lists the groups, resources and stores that were deleted during the run, because that can be the fix. */
function listDeletedComponents({ events }: World): readonly IncidentComponent[] {
  return events.flatMap<IncidentComponent>(({ type, data, at }) => {
    if (at >= 0 && type === 'group.deleted') return { kind: 'group', name: data.group };
    if (at >= 0 && type === 'store.deleted') return { kind: 'store', name: data.store };
    return at >= 0 && (type === 'resource.deleted' || type === 'witness.removed')
      ? { kind: 'resource', name: data.resource }
      : [];
  });
}

/** Lists the storage groups and stores of every Exchange Virtual Server. */
function listExchangeComponents(world: World): readonly IncidentComponent[] {
  const placed = rows(world, 'evs').flatMap(listAllStores);
  return [
    ...placed.map(({ group }) => ({ kind: 'storageGroup' as const, name: group.name })),
    ...placed.map(({ store }) => ({ kind: 'store' as const, name: store.name })),
  ];
}

/** Lists every component that has been in the room during the run, regardless of its state. */
export function listIncidentComponents(world: World): readonly IncidentComponent[] {
  const tables = ['device', 'network', 'group', 'resource'] as const;
  const listNames = (table: (typeof tables)[number]) =>
    Object.values<{ readonly name: string }>(world.entities[table]).map(({ name }) => name);
  const all = [
    ...tables.flatMap((kind) => listNames(kind).map((name) => ({ kind, name }))),
    ...listDeletedComponents(world),
    ...listExchangeComponents(world),
    ...serviceComponents
      .filter((name) => name !== 'service-account' || getGenerationRules(world).hasServiceAccount)
      .map((name) => ({ kind: 'service' as const, name })),
  ];
  // A report stores only the name, which a role shares with its Network Name resource.
  return all.filter((one, index) => all.findIndex(({ name }) => name === one.name) === index);
}

/** Returns the components that a correct report can name for the cause. A port stands for its device. */
export function listCauseComponents({ components, hit }: IncidentCause): readonly string[] {
  return components.length > 0 || hit === null ? components : [hit.replace(/\/.*/, '')];
}

/** Compares a report with a cause that has these components and kinds. */
const compare = (
  { component, cause }: Diagnosis,
  components: readonly string[],
  kinds: readonly CauseKind[],
) => ({
  isComponentCorrect: components.includes(component),
  isCauseCorrect:
    (kinds.includes(cause) || (kinds[0] !== undefined && broaderKinds[kinds[0]] === cause)) &&
    // Any device can fail, so this says nothing about what happened unless it names the right one.
    (cause !== 'hardwareFailure' || components.includes(component)),
});

const compareWithFault = (world: World, diagnosis: Diagnosis, { faultKind, target, hit }: InjectedFault) =>
  compare(
    diagnosis,
    listFaultComponents(world, faultKind, target.kind, hit),
    listFaultCauseKinds(faultKind, hit),
  );

const compareWithCause = (diagnosis: Diagnosis, cause: IncidentCause) =>
  compare(diagnosis, listCauseComponents(cause), [cause.kind, ...(cause.otherKinds ?? [])]);

/** Grades a report about one of the level's causes. */
export const gradeCauseDiagnosis = (diagnosis: Diagnosis, cause: IncidentCause): GradedDiagnosis =>
  gradeMatch(diagnosis, compareWithCause(diagnosis, cause));

/** Grades a report about one injected fault. */
export function gradeFaultDiagnosis(
  world: World,
  diagnosis: Diagnosis,
  fault: InjectedFault,
): GradedDiagnosis {
  return gradeMatch(diagnosis, compareWithFault(world, diagnosis, fault));
}

function gradeMatch(diagnosis: Diagnosis, match: ReturnType<typeof compare>): GradedDiagnosis {
  const correctParts = Number(match.isComponentCorrect) + Number(match.isCauseCorrect);
  return {
    ...diagnosis,
    ...match,
    grade: correctParts === 2 ? 'correct' : correctParts === 1 ? 'partial' : 'incorrect',
  };
}

/** Lists the incidents of a shift, oldest first, each with a function that grades a diagnosis of it. */
function listGradableIncidents(world: World) {
  const outages = [...world.ledger.entries, ...Object.values(world.ledger.open)];
  const roots = (world.goal.incident?.causes ?? []).flatMap((cause) =>
    cause.role === 'root' && cause.occurredAt !== null
      ? {
          id: cause.id,
          at: cause.occurredAt,
          grade: (one: Diagnosis) => gradeCauseDiagnosis(one, cause),
        }
      : [],
  );
  const injected = listInjectedFaults(world)
    .filter(
      ({ id, isWithdrawn }) =>
        !isWithdrawn && outages.some(({ cause }) => cause.kind === 'fault' && cause.fault === id),
    )
    .map((fault) => ({
      id: fault.id,
      at: fault.at,
      grade: (one: Diagnosis) => gradeFaultDiagnosis(world, one, fault),
    }));
  return [...roots, ...injected].toSorted((a, b) => a.at - b.at).slice(0, MAX_DIAGNOSES);
}

/** Lists the incidents for which the report of a real-time shift asks. Empty in any other run. */
export const listShiftIncidents = (world: World): readonly ShiftIncident[] =>
  world.goal.incident?.shift === undefined
    ? []
    : listGradableIncidents(world).map(({ id, at }) => ({ id, at }));

/**
 * Grades one diagnosis for each incident. A latent fault can show its symptoms after a later one, so a correct
 * diagnosis counts in any position, but only once.
 */
function gradeShiftReport(world: World, diagnoses: readonly Diagnosis[]): GradedDiagnosis | null {
  const asked = listGradableIncidents(world);
  const answers = asked.map((_, index) => diagnoses[index]);
  const fits = (answer: Diagnosis | undefined, index: number) =>
    answer !== undefined && asked[index]?.grade(answer).grade === 'correct';
  for (const index of asked.keys()) {
    if (fits(answers[index], index)) continue;
    const other = answers.findIndex((answer, position) => fits(answer, index) && !fits(answer, position));
    if (other >= 0) [answers[index], answers[other]] = [answers[other], answers[index]];
  }
  const incidents = asked.map(({ id, at, grade }, index) => {
    const answer = answers[index];
    return { id, at, diagnosis: answer === undefined ? null : grade(answer) };
  });
  const first = incidents.find(({ diagnosis }) => diagnosis !== null)?.diagnosis;
  if (first == null) return null;
  const grades = new Set(incidents.map(({ diagnosis }) => diagnosis?.grade ?? 'incorrect'));
  return { ...first, grade: grades.size === 1 ? first.grade : 'partial', incidents };
}

/**
 * Grades the incident report against the root cause that it matches best. An injected fault is a root cause. A
 * report that names the trigger instead is partly correct. Null if there is no report.
 */
export function gradeDiagnosis(world: World): GradedDiagnosis | null {
  const { incident } = world.goal;
  if (incident?.diagnosis == null) return null;
  const { diagnosis, shift } = incident;
  if (shift !== undefined && listShiftIncidents(world).length > 0)
    return gradeShiftReport(world, shift.diagnoses);
  const matches = incident.causes
    .filter(({ occurredAt }) => occurredAt !== null)
    .map((cause) => ({
      role: cause.role,
      ...compareWithCause(diagnosis, cause),
    }));
  const injected = listInjectedFaults(world).map((fault) => compareWithFault(world, diagnosis, fault));
  const exact = matches.filter((one) => one.isComponentCorrect && one.isCauseCorrect).map(({ role }) => role);
  const namedRole = causeRoles.find((role) => exact.includes(role));
  const correct = { ...diagnosis, isComponentCorrect: true, isCauseCorrect: true, grade: 'correct' } as const;
  if (namedRole === 'root') return correct;
  if (injected.some((one) => one.isComponentCorrect && one.isCauseCorrect))
    return { ...correct, isInjected: true };
  const roots = [...matches.filter(({ role }) => role === 'root'), ...injected];
  const partial = roots.find((one) => one.isCauseCorrect) ?? roots.find((one) => one.isComponentCorrect);
  return {
    ...diagnosis,
    isComponentCorrect: partial?.isComponentCorrect ?? false,
    isCauseCorrect: partial?.isCauseCorrect ?? false,
    grade: partial !== undefined || namedRole === 'trigger' ? 'partial' : 'incorrect',
    ...(namedRole === undefined ? {} : { namedRole }),
  };
}
