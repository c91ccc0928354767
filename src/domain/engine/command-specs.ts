import { z } from 'zod/mini';
import english from 'zod/v4/locales/en.js';
import { type Actor, err, findClosestMatch, invariant, ok, type Result } from '#kernel';
import type { CommandSpec } from '../core/command-spec.ts';
import { mergeSubjects } from './subjects.ts';

/** All engine commands, grouped by subject. */
export const commandSpecs = mergeSubjects('commands');

type CommandSpecs = typeof commandSpecs;

export type CommandType = keyof CommandSpecs;

/** The command object for a given command type. */
export type CommandOf<T extends CommandType> = T extends CommandType
  ? Parameters<CommandSpecs[T]['execute']>[1]
  : never;

/** Any command that a trainee, script or replay can submit to a session. */
export type Command = CommandOf<CommandType>;

// Zod Mini loads no locale by default. Without one, validation errors do not say what is wrong.
z.config(english());

/** Returns the spec for a command type that is known only at run time. */
export function getCommandSpec(type: CommandType): CommandSpec<never> {
  const spec = commandSpecs[type];
  invariant(spec !== undefined, `unknown command ${type}`);
  return spec as unknown as CommandSpec<never>;
}

const schemas = new Map<CommandType, ReturnType<CommandSpec<never>['schema']>>();

/** Returns a command's schema. Schemas are cached because a replay parses thousands of commands. */
function getCommandSchema(type: CommandType): ReturnType<CommandSpec<never>['schema']> {
  const known = schemas.get(type);
  if (known !== undefined) return known;
  const created = getCommandSpec(type).schema();
  schemas.set(type, created);
  return created;
}

/** Whether the actor is allowed to issue commands of this type. */
export function isCommandAllowedForActor(actor: Actor, type: CommandType): boolean {
  const { by } = getCommandSpec(type);
  return by === undefined || by.some((one) => one === actor);
}

/** Describes why a value could not be parsed as a command. */
export interface CommandParseError {
  /**
   * The dotted path of the invalid field, such as `parameters.address`. Empty if the whole value is invalid.
   */
  readonly path: string;
  readonly message: string;
  /** A suggested correction, such as the closest known name. Empty if there is no close match. */
  readonly expected: string;
  /** Present if the command does not have the field at `path`. */
  readonly isUnknownKey?: true;
}

function toCommandError(type: CommandType, issue: z.core.$ZodIssue): CommandParseError {
  const path = issue.path.map(String).join('.');
  if (issue.code !== 'unrecognized_keys') return { path, message: issue.message, expected: '' };
  const [key = ''] = issue.keys;
  const schema = getCommandSchema(type);
  const known = schema instanceof z.ZodMiniObject ? Object.keys(schema.shape) : [];
  return {
    path: path === '' ? key : `${path}.${key}`,
    message: `unknown key ${key}`,
    expected: findClosestMatch(key, known) ?? '',
    isUnknownKey: true,
  };
}

/** An unknown command type is truncated to this length before it is matched or quoted in an error. */
const MAX_TYPE_LENGTH = 80;

/** Parses and validates a command from a level, save or script. */
export function parseCommand(value: unknown): Result<Command, CommandParseError> {
  if (typeof value !== 'object' || value === null || !('type' in value))
    return err({ path: 'type', message: 'a command must have a type', expected: '' });
  const { type, ...fields } = value as { type: unknown };
  const known = Object.keys(commandSpecs);
  if (typeof type !== 'string')
    return err({ path: 'type', message: 'the command type must be a string', expected: '' });
  if (!known.includes(type)) {
    const truncated = type.slice(0, MAX_TYPE_LENGTH);
    return err({
      path: 'type',
      message: `unknown command ${truncated}`,
      expected: findClosestMatch(truncated, known) ?? '',
    });
  }
  const parsed = getCommandSchema(type as CommandType).safeParse(fields);
  if (parsed.success) return ok({ type, ...(parsed.data as object) } as Command);
  const [issue] = parsed.error.issues;
  return err(
    issue === undefined
      ? { path: '', message: 'malformed', expected: '' }
      : toCommandError(type as CommandType, issue),
  );
}
