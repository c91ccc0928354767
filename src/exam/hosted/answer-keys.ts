import { z } from 'zod/mini';
import { readonlyObject } from '#schema';

/** The built-in content that has answer keys: the question bank with its performance tasks, and the parallel forms. */
export const keySets = ['bank', 'forms'] as const;
export type KeySet = (typeof keySets)[number];

/** The build gives this prefix to the name of every script that contains a set's keys. See ADR 0043. */
export const getKeyFilePrefix = (set: KeySet): string => `keys-${set}-`;

/** `closesAt` is the last closing time of the papers that ask a set. It is null if any of them has none ahead. */
const keyHoldSchema = readonlyObject({ closesAt: z.nullable(z.number()) });
export type KeyHold = z.infer<typeof keyHoldSchema>;

/** The sets that a class server withholds because a running paper asks their questions. */
export const keyHoldsSchema = readonlyObject({
  bank: z.nullable(keyHoldSchema),
  forms: z.nullable(keyHoldSchema),
});
