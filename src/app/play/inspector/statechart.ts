/** A transition in a machine definition. States are identified by their dotted paths. */
export interface TransitionDefinition {
  /** The state that declares the transition. Empty if the transition applies to the whole machine. */
  readonly source: string;
  readonly target: string;
  /** The innermost states from which the transition can be taken. */
  readonly from: readonly string[];
  /** The innermost state in which the transition is known to end. Guards can select a state within it. */
  readonly to: string;
  /** The event type, or the name of the delay if `isTimer` is true. */
  readonly event: string;
  readonly isTimer: boolean;
  /** The guard's name, or `otherwise` for an unguarded transition that follows guarded ones. */
  readonly guard: string | null;
}

/** The width that the sidebar has for a diagram, in diagram units. One unit is one pixel by default. */
export const SIDEBAR_WIDTH = 264;

export type Point = readonly [x: number, y: number];

export interface StateBox {
  /** The state's path. In a detailed diagram, an empty path stands for any state. */
  readonly path: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly hasChildren: boolean;
}

/** An arrow that represents all transitions from one state to another. */
export interface Arrow {
  readonly source: string;
  readonly target: string;
  readonly points: readonly Point[];
  /** Indexes into `Statechart.transitions`. */
  readonly transitions: readonly number[];
  /** Whether the arrow is outside the main flow, like the many transitions to a stopped state. */
  readonly isSecondary: boolean;
  /** The center of the label. Only detailed diagrams reserve space for labels. */
  readonly label?: Point;
}

export interface Diagram {
  readonly width: number;
  readonly height: number;
  readonly boxes: readonly StateBox[];
  readonly arrows: readonly Arrow[];
}

/** A state machine and its diagrams, which are laid out at build time. */
export interface Statechart {
  readonly machine: string;
  readonly transitions: readonly TransitionDefinition[];
  /** Only the top-level states. */
  readonly outline: Diagram;
  /** All states, at the width of the sidebar. */
  readonly compact: Diagram;
  /** All states, with space for every event and guard. */
  readonly detailed: Diagram;
}

/** Whether `path` is the state `ancestor` or is nested in it. */
export function isWithinState(path: string, ancestor: string): boolean {
  return path === ancestor || path.startsWith(`${ancestor}.`);
}

/** Returns the name of the delay in an XState timer event, or null for any other event. */
export function parseDelayName(eventType: string): string | null {
  return /^xstate\.after\.([^.]+)\./.exec(eventType)?.[1] ?? null;
}

/** Returns the definitions that match an observed transition. If there are several, their guards differ. */
export function findDefinitions(
  { transitions }: Pick<Statechart, 'transitions'>,
  taken: { readonly from: string; readonly to: string; readonly event: string },
): readonly TransitionDefinition[] {
  const event = parseDelayName(taken.event) ?? taken.event;
  return transitions.filter(
    (one) => one.event === event && isWithinState(taken.to, one.to) && one.from.includes(taken.from),
  );
}
