import { z } from 'zod/mini';
import { isWorkspace, type Workspace } from '#session';
import { createTextLineSchema, hash, id, MAX_DISPLAY_NAME_LENGTH } from './fields.ts';

/** An idempotency key, which makes a request safe to repeat. */
export const requestIdSchema = z.optional(id);

/** Validates a request to create a class. */
export const newClassSchema = z.strictObject({
  title: createTextLineSchema(MAX_DISPLAY_NAME_LENGTH),
  levelId: z.string().check(z.minLength(1), z.maxLength(80)),
  /** A compiled level uploaded by the instructor. If it is omitted, the server loads `levelId`. */
  level: z.optional(z.looseObject({ id: z.string(), hash })),
  /** The reference design that is operated, if `levelId` is that of a year in production. */
  design: z.optional(z.string().check(z.minLength(1), z.maxLength(80))),
  seeds: z.enum(['same', 'own']),
  clock: z.enum(['own', 'class']),
  requestId: requestIdSchema,
});
export type NewClassRequest = z.infer<typeof newClassSchema>;

/** Validates a request to join a class or an exam session. */
export const joinRequestSchema = z.strictObject({
  pin: z.string().check(z.regex(/^\d{6}$/)),
  name: createTextLineSchema(MAX_DISPLAY_NAME_LENGTH),
  /** The password of a protected exam session, or the personal code of a name in a course. */
  password: z.optional(z.string().check(z.maxLength(100))),
  /** Asks a course to respond with the error `similarName` if it has another spelling of the name. */
  suggestName: z.optional(z.boolean()),
  /** Asks for the instructor's admission if the name needs a personal code or admission is locked. */
  asksInstructor: z.optional(z.boolean()),
});
export type JoinRequest = z.infer<typeof joinRequestSchema>;

/** Validates the name chosen by a trainee who joined without one. */
export const seatNameRequestSchema = z.strictObject({ name: createTextLineSchema(MAX_DISPLAY_NAME_LENGTH) });

const password = z.string().check(z.maxLength(100));
/** The user name of the built-in account. It is also the default, which the released API relies on. */
export const ADMINISTRATOR_NAME = 'admin';
export const instructorSignInSchema = z.strictObject({
  name: z._default(z.string().check(z.maxLength(100)), ADMINISTRATOR_NAME),
  password,
});
export const newInstructorSchema = z.strictObject({ name: createTextLineSchema(MAX_DISPLAY_NAME_LENGTH) });
export const MIN_PASSWORD_LENGTH = 8;
export const newPasswordSchema = z
  .string()
  .check(z.trim(), z.minLength(MIN_PASSWORD_LENGTH), z.maxLength(100));
export const passwordChangeSchema = z.strictObject({ password, newPassword: newPasswordSchema });
export const classLockRequestSchema = z.strictObject({ isLocked: z.boolean() });
/** Validates a list of seat IDs. An empty list selects all seats. */
export const seatSelectionSchema = z.strictObject({ seats: z.array(id).check(z.maxLength(2000)) });

/** Validates the scripts that a trainee has written in a lab. */
export const workspaceSchema = z.custom<Workspace>(isWorkspace);
