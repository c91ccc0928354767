import { z } from 'zod/mini';

/** The maximum length of a trainee or class name. */
export const MAX_DISPLAY_NAME_LENGTH = 40;
export const MAX_TEXT_LENGTH = 500;

export const id = z.string().check(z.regex(/^[\w-]{1,64}$/));
export const count = z.int().check(z.nonnegative());
export const hash = z.string().check(z.regex(/^[0-9a-f]{16}$/));

/** Returns the form in which names are compared. It ignores differences that depend on the keyboard. */
export const toNameKey = (name: string): string =>
  name
    .normalize()
    .toLowerCase()
    .replace(/[’‘´`ʼ]/g, "'")
    .replace(/\p{Pd}/gu, '-')
    .replace(/\s+/g, ' ')
    .trim();

/** Creates a schema for a nonempty line of user input without control characters. */
export const createTextLineSchema = (maxLength: number) =>
  z
    .string()
    .check(
      z.trim(),
      z.minLength(1),
      z.maxLength(maxLength),
      z.regex(/^[^\p{Cc}\p{Co}\p{Cn}\u202a-\u202e\u2066-\u2069]+$/u),
    );
