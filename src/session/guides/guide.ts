import type { Command, CommandOf, CommandType, World } from '#domain';
import type { ConsoleId } from '#levels';
import type { DamageKind } from '../repairs/damage.ts';
import type { Procedure } from '../repairs/procedure.ts';

type Properties = Readonly<Record<string, number | undefined>>;

/** Where a trainee issues a command. `screen` is a server's screen itself, such as its Start menu or Setup. */
export type CommandPlace =
  | ConsoleId
  | 'screen'
  | 'rack'
  | 'sparesCart'
  | 'partsShelf'
  | 'deviceSettings'
  | 'callMenu'
  | 'faultList'
  | 'objectiveBar'
  | 'pager'
  | 'workbench'
  | 'yearPlan';

/** The solution of which a command is a step. */
export interface StepContext {
  readonly solution: readonly Command[];
  /** The steps up to and including this one, so that repeated commands can be counted. */
  readonly before: readonly Command[];
  /** Whether a cable must use the solution's own ports, although others usually serve as well. */
  readonly isStrict: boolean;
}

/** Something that the trainee has built in place of a step: `subject` has `actual` where it needs `wanted`. */
export interface Conflict {
  readonly conflict:
    | 'misplaced'
    | 'wrongGroup'
    | 'wrongType'
    | 'wrongQuorum'
    | 'wrongAddress'
    | 'wrongName'
    | 'wrongDrive'
    | 'wrongEdition';
  readonly subject: string;
  readonly actual: string;
  readonly wanted: string;
}

export type TextValues = Readonly<Record<string, string | number>>;

/** The empty string keeps the literal type of each key, from which `TaskKey` is derived. */
type Key = '' | (string & {});

/** What Help, the coach and the findings know about a type of command, besides its lines. See ADR 0047. */
export interface Guide<C extends Command = Command> {
  // When two commands are the same action

  /** The fields that tell the commands apart. By default, their object does, and not a console's node or a new name. */
  readonly identity?: readonly (keyof C)[];
  /** Returns the objects that it changes. By default, that is its part, port, device, disk, resource or group. */
  objects?(command: C): readonly string[];
  /** Another type of command that has the same effect on the same object. */
  readonly alsoBy?: CommandType;
  /** The field with the name of a new object, which is the trainee's choice. */
  readonly names?: keyof C;

  // When it is done

  /** Whether its result exists. Undefined if the world does not show that. */
  isDone?(world: World, command: C, context: StepContext): boolean | undefined;
  /** `background`: the next step needs work that outlasts the cluster's transitions. `retry`: it can fail at first. */
  readonly effect?: 'background' | 'retry';

  // What it needs first

  /** Whether it must wait while a node is starting or stopping, or a group is in transition. */
  readonly needsIdleCluster?: true;
  /** The damage that would spoil its result without getting it rejected. */
  readonly needsRepairOf?: readonly DamageKind[];
  /** Without a `repair`, the command itself replaces what is there. */
  findConflict?(world: World, command: C, context: StepContext): (Conflict & { repair?: Procedure }) | false;
  /** Fits the solution's values to the trainee's system. */
  adapt?(world: World, command: C): C;
  /** Returns the commands that do the step's work from this state, if the command alone cannot. */
  perform?(world: World, command: C, context: StepContext): Procedure | false;

  // Where it is on screen

  /** Returns the place for values that its usual console has no control for. */
  otherPlace?(command: C): CommandPlace | false;
  /** Selects its text in `coach:task`, which is named after its type by default. Null if none fits. */
  task?(command: C, world: World): Key | null;
  /** The values that its text assumes. A custom level can use others, for which the text would be wrong. */
  readonly assumes?: Partial<C>;
  /** Returns the values that its text needs besides its own fields. */
  values?(command: C, world: World): TextValues;
  /** Returns the numeric properties that it sets, under their Windows names. */
  properties?(command: C): Properties;
}

export type Guides = { readonly [T in CommandType]?: Guide<CommandOf<T>> };

/** Gives a place to the guides of the commands that are issued there. Null means that no control issues them. */
export const inPlace = <const G extends Guides>(place: CommandPlace | null, guides: G) =>
  Object.fromEntries(Object.entries(guides).map(([type, guide]) => [type, { ...guide, place }])) as {
    readonly [T in keyof G]: G[T] & { readonly place: CommandPlace | null };
  };

/** The guide of a command whose `node` is what it changes, and not merely where the console runs. */
export const onNode = { objects: ({ node }: { readonly node: string }) => [node] };
