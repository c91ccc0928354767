import type { z } from 'zod';
import type { Command, ReasonCode, World } from '#domain';
import { nameSchema } from './fields.ts';
import type { HelpDesk } from './help-desk.ts';
import type { LabInventory } from './lab-setup.ts';
import { refersTo, type Validator } from './validator.ts';

/** The current world and lab plan, which are needed to convert a step to commands. */
export interface StepContext {
  readonly world: World;
  readonly plan: LabInventory;
}

/** The behavior of a step whose value has the type `V`. */
export interface StepBehavior<V> {
  /** Returns the commands to submit. They are submitted in order, without advancing time. */
  readonly toCommands: (value: V, context: StepContext) => readonly Command[];
  readonly validate?: (value: V, validator: Validator) => void;
  /** Explains a rejection that a misspelled name caused, if the engine's reason would not identify the name. */
  readonly findUnknownName?: (value: V, world: World) => string | null;
  /** Whether a rejection only means that there is nothing to do, as when a cable is already unplugged. */
  readonly isAlreadyDone?: (reason: ReasonCode) => boolean;
}

/** Defines a step that submits commands. */
export const defineStep = <S extends z.ZodType>(
  schema: S,
  toCommands: StepBehavior<z.output<S>>['toCommands'],
  options: Omit<StepBehavior<z.output<S>>, 'toCommands'> = {},
): StepBehavior<z.output<S>> & { readonly schema: S } => ({ schema, toCommands, ...options });

/** Defines a step whose value is the name of one of the scenario's computers. */
export const defineNodeStep = (toCommands: StepBehavior<string>['toCommands']) =>
  defineStep(nameSchema, toCommands, { validate: refersTo('node') });

/** A description of the actual state if an expectation fails, or null if it is met. */
export type ExpectationCheckResult = string | null;

/** The reference times and totals against which expectations are measured. */
export interface ExpectationBaseline {
  readonly start: number;
  readonly lastFault: number;
  /** The time of the latest action, such as a request to move a group or bring it online. */
  readonly lastRequest: number;
  /** Each EVS's downtime at the start of the scenario, in user-milliseconds. */
  readonly lostAtStart: Readonly<Record<string, number>>;
  readonly helpDesk: HelpDesk;
}

/** The values of a set of properties, all of which are optional. */
export type PropertyValues<P extends z.ZodRawShape> = {
  readonly [K in keyof P]?: z.output<P[K]> | undefined;
};

/** The behavior of an expectation whose selector has the type `V` and whose properties have the type `P`. */
export interface ExpectationBehavior<V, P> {
  readonly check: (
    world: World,
    selected: V,
    expected: P,
    baseline: ExpectationBaseline,
  ) => ExpectationCheckResult;
  /** Reports a name that matches nothing in the world, so that a misspelling cannot satisfy a negative check. */
  readonly findUnknownName?: (world: World, selected: V, expected: P) => ExpectationCheckResult;
  /** Validates the expectation. The validator is positioned at the selector. */
  readonly validate?: (selected: V, validator: Validator) => void;
}

/**
 * Defines an expectation. `schema` describes the selector's value, and `properties` lists the keys that can
 * accompany the selector. Expectations that share a property must give it the same schema.
 */
export const defineExpectation = <S extends z.ZodType, P extends z.ZodRawShape>(
  definition: { readonly schema: S; readonly properties: P } & ExpectationBehavior<
    z.output<S>,
    PropertyValues<P>
  >,
) => definition;

/** Returns the schemas of a table of definitions, under the same keys. */
export function toShape<T extends Readonly<Record<string, { readonly schema: z.ZodType }>>>(definitions: T) {
  const entries = Object.entries(definitions).map(([key, { schema }]) => [key, schema]);
  return Object.fromEntries(entries) as { [K in keyof T]: T[K]['schema'] };
}
