import type { World } from '../../core/world.ts';
import type { Diagnosis, IncidentCause } from './incident.ts';

/** The components that are neither devices nor cluster objects. */
export const serviceComponents = ['service-account', 'dns-service', 'router'] as const;

/** A component that an incident report can name. */
export interface IncidentComponent {
  readonly kind: 'device' | 'network' | 'group' | 'resource' | 'service';
  /** The object's name, or one of `serviceComponents`. */
  readonly name: string;
}

export interface GradedDiagnosis extends Diagnosis {
  /** `partial` means that only the component or only the cause is correct. */
  readonly grade: 'correct' | 'partial' | 'incorrect';
  readonly isComponentCorrect: boolean;
  readonly isCauseCorrect: boolean;
}

/** Lists every component in the room, regardless of its state. */
export function listIncidentComponents(world: World): readonly IncidentComponent[] {
  const tables = ['device', 'network', 'group', 'resource'] as const;
  const listNames = (table: (typeof tables)[number]) =>
    Object.values<{ readonly name: string }>(world.entities[table]).map(({ name }) => name);
  return [
    ...tables.flatMap((kind) => listNames(kind).map((name) => ({ kind, name }))),
    ...serviceComponents.map((name) => ({ kind: 'service' as const, name })),
  ];
}

/** Returns the components that a correct report can name for the cause. A port stands for its device. */
export function listCauseComponents({ components, hit }: IncidentCause): readonly string[] {
  return components.length > 0 || hit === null ? components : [hit.replace(/\/.*/, '')];
}

/** Grades the incident report against the root cause that it matches best. Null if there is no report. */
export function gradeDiagnosis({ goal: { incident } }: World): GradedDiagnosis | null {
  if (incident?.diagnosis == null) return null;
  const { diagnosis } = incident;
  const matches = incident.causes
    .filter(({ role, occurredAt }) => role === 'root' && occurredAt !== null)
    .map((cause) => ({
      isComponentCorrect: listCauseComponents(cause).includes(diagnosis.component),
      isCauseCorrect: cause.kind === diagnosis.cause,
    }));
  const full = matches.find((one) => one.isComponentCorrect && one.isCauseCorrect);
  if (full !== undefined) return { ...diagnosis, ...full, grade: 'correct' };
  const partial = matches.find((one) => one.isCauseCorrect) ?? matches.find((one) => one.isComponentCorrect);
  if (partial !== undefined) return { ...diagnosis, ...partial, grade: 'partial' };
  return { ...diagnosis, isComponentCorrect: false, isCauseCorrect: false, grade: 'incorrect' };
}
