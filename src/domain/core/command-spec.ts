import type { z } from 'zod/mini';
import type { Actor } from '#kernel';
import type { RuleViolation } from '../run/conduct/unsafe-act.ts';
import type { Generation } from './generation.ts';
import type { ErrorCodes } from './protocol.ts';
import type { CommandResult, ReasonCode } from './reasons.ts';
import type { Tx } from './tx.ts';
import type { Entities, World } from './world.ts';

/**
 * The base type of all commands. They refer to objects by name, so that logs and level files are readable.
 */
export interface BaseCommand {
  readonly type: string;
}

/** A command's fields without `type`. Jobs store these as their payload. */
export type CommandPayload<C extends BaseCommand> = Omit<C, 'type'>;

/** The type that a schema outputs for `T`, in which optional fields can also be undefined. */
type Parsed<T> = T extends readonly (infer E)[]
  ? readonly Parsed<E>[]
  : T extends object
    ? { readonly [K in keyof T]: Parsed<T[K]> | OptionalOf<T, K> }
    : T;
type OptionalOf<T, K extends keyof T> = Record<never, never> extends Pick<T, K> ? undefined : never;

/**
 * Maps every command field, including optional ones, to its schema. A field without a schema would work
 * during play but be lost from saves.
 */
type FieldSchemas<C extends BaseCommand> = {
  readonly [K in Exclude<keyof C, 'type'>]-?: z.ZodMiniType<Parsed<C[K]> | OptionalOf<C, K>>;
};

/** The definition of a command. Each has its own file and is listed in its subject's `subject.ts`. */
export interface CommandSpec<C extends BaseCommand> {
  readonly type: C['type'];
  /**
   * The schema for all fields except `type`. It rejects unknown keys. It is built lazily, because opening a
   * level does not need it.
   */
  readonly schema: () => z.ZodMiniObject<FieldSchemas<C>>;
  /** The only generation of Windows that has the command. Absent if all do. */
  readonly generation?: Generation;
  /** The actors that may issue the command. If absent, anyone can, including the trainee. */
  readonly by?: readonly Exclude<Actor, `trainee:${string}`>[];
  /** The equivalent command line, if the real product has one. */
  readonly prompt?: string;
  /** The command writes to the cluster database, so it fails while the quorum disk is full. */
  readonly writesDatabase?: true;
  /** Validates the command without changing the world. */
  readonly query: (world: World, command: C) => CommandResult;
  /** The error numbers that [MS-CMRP] specifies for this operation's rejections. */
  readonly errorCodes?: ErrorCodes;
  /** Applies the command. Called only immediately after `query` has allowed it. */
  readonly execute: (tx: Tx, command: C) => void;
  /** Returns the rule of safe work that the command would break. Called only after `query` has allowed it. */
  readonly unsafe?: (world: World, command: C) => RuleViolation | null;
  /** Returns the rule that a rejected attempt breaks, if only the simulator prevents the damage. */
  readonly unsafeAttempt?: (world: World, command: C, reason: ReasonCode) => RuleViolation | null;
  /** Returns the hardware as it would be afterward, if the command can cut power. That can be unsafe too. */
  readonly cutsPower?: (world: World, command: C) => Partial<Entities> | null;
  /** Logs a failed attempt, if the real product does. Called only after `query` has rejected the command. */
  readonly logRejection?: (tx: Tx, command: C, reason: ReasonCode) => void;
}
