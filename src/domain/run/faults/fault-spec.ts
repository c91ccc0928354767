import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import type { FaultKind, FaultTarget } from '../goal.ts';
import type { targetSets } from './target-sets.ts';

/** One kind of fault: what it can hit, what it does to the hardware or the software, and when it is over. */
export interface FaultSpec {
  /** Kinds of target, the usual one first: levels may name each of them, behaviour cases speak of the first. */
  readonly hits: readonly [FaultTarget['kind'], ...FaultTarget['kind'][]];
  /** The targets that fault dialogs and random tests offer for this fault. */
  readonly targets: keyof typeof targetSets;
  /** Additional fields for each offered target. */
  readonly targetFields?: (world: World) => {
    readonly between?: readonly (readonly string[])[];
    readonly takesMs?: number;
  };
  /** For a resource fault, the resource type that a technician can be called for. */
  readonly resourceType?: string;
  /** Optional fields of the target that this fault cannot do without. */
  readonly needs?: readonly 'between'[];
  /** `hit` is the name of what it strikes: a node, a device, a port, a resource. */
  readonly inject: (tx: Tx, hit: string, target: FaultTarget) => void;
  /** Whether the damage is repaired. */
  readonly healed: (world: World, hit: string) => boolean;
  /** Puts a new part in, or sets right what people elsewhere have to; absent where the trainee's own hands mend it. */
  readonly heal?: (tx: Tx, hit: string) => void;
  /** How long a technician takes who was called for it, in ms; absent where nobody comes [SIM]. */
  readonly visitMs?: number;
}

/** The specs of related faults, keyed by kind. */
export type FaultGroup = Readonly<Partial<Record<FaultKind, FaultSpec>>>;
