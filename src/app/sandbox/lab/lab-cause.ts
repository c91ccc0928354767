import type { CauseKind, CauseSetup, Clue, World } from '#domain';
import { listIncidentComponents } from '#domain/selectors';
import type { ActiveFault } from '#session';

/** The maximum numbers that a level can declare for a cause. */
export const causeLimits = { clues: 5, components: 10, conditions: 5 } as const;

/** A fault or mistake that trainees can diagnose and repair. */
export interface LabCause {
  readonly summary: string;
  /** The correct diagnoses, the most accurate first. */
  readonly kinds: readonly CauseKind[];
  readonly components: readonly string[];
  readonly clues: readonly Clue[];
  readonly fixed: CauseSetup['fixed'];
  /** The world just before the cause arose. */
  readonly before: World;
  /** The position of its command in the run's full log, or -1 if the log no longer has it. */
  readonly logIndex: number;
  /** Whether users are down, but only because of other causes. It must be fixed, but is not a root cause. */
  readonly isAdditional?: boolean;
  /** Whether a trainee could fix it without a diagnosis. */
  readonly isGuessable?: boolean;
  /** Present for a fault, with the name of the object whose state shows the repair. */
  readonly injected?: ActiveFault & { readonly hit: string };
}

/** A fault or mistake that cannot be graded. `reason` is a key under `ungraded` in `lab.json`. */
export interface UngradedCause {
  readonly summary: string;
  readonly reason:
    | 'clearsAutomatically'
    | 'noRepair'
    | 'noSymptoms'
    | 'noComponent'
    | 'unsupported'
    | 'notVisible'
    | 'guessable';
}

/** The worlds in which the lab starts, and in which it would end if nobody did anything. */
export interface LabWorlds {
  readonly start: World;
  readonly unattended: World;
}

/** Keeps the components that the incident report offers. */
export function toDeclarableComponents(world: World, names: readonly string[]): readonly string[] {
  const offered = listIncidentComponents(world).map(({ name }) => name);
  return [...new Set(names)].filter((name) => offered.includes(name)).slice(0, causeLimits.components);
}
