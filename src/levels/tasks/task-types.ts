/** The kinds of object whose state a performance task can check. */
export const taskSubjects = [
  'users',
  'cluster',
  'node',
  'group',
  'resource',
  'network',
  'connection',
  'disk',
  'evs',
  'storageGroup',
  'account',
  'nlbHost',
  'nlbPort',
  'device',
  'raidSet',
  'room',
] as const;

export type TaskSubject = (typeof taskSubjects)[number];

type Scalar = string | number | boolean;

/** The value of a property. Text is compared without regard to case, as Windows does. */
export type PropertyValue = Scalar | readonly string[];

/** The value that a property must have, or a rule that the value must satisfy. */
export type PropertyMatcher =
  | PropertyValue
  | { readonly oneOf: readonly PropertyValue[] }
  | { readonly anyOrder: readonly string[] }
  | { readonly includes: string }
  | { readonly startsWith: string }
  | { readonly atLeast: number }
  | { readonly unchanged: true };

/** A condition on the properties of one object. */
export interface TaskCondition {
  readonly of: TaskSubject;
  readonly name: string;
  readonly has: Readonly<Record<string, PropertyMatcher>>;
}

/** A requirement or constraint. It is met if all of its conditions hold when the task is graded. */
export interface TaskCheck {
  readonly id: string;
  readonly conditions: readonly TaskCondition[];
}

/** The part of a level that makes it a performance task. */
export interface TaskDefinition {
  readonly checks: readonly TaskCheck[];
  /** The ID of the handbook page that explains the solution. */
  readonly handbook: string;
  /** Set if the candidate works in the rack. Other tasks offer only the server screens. */
  readonly rack?: true;
}
