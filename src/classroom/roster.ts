import { z } from 'zod/mini';
import { createTextLineSchema, MAX_DISPLAY_NAME_LENGTH } from './fields.ts';

export const MAX_DETAIL_LENGTH = 100;
export const traineeDetailFields = ['studentId', 'email'] as const;

const detail = z.optional(z.union([z.literal(''), createTextLineSchema(MAX_DETAIL_LENGTH)]));

/** Validates what only instructors know about a trainee. In a request, an empty value deletes the stored one. */
export const traineeDetailsSchema = z.strictObject({ studentId: detail, email: detail });
export type TraineeDetails = z.infer<typeof traineeDetailsSchema>;

/** Tells trainees with the same name apart. */
export const withNameNumber = (name: string, number: number): string =>
  `${name.slice(0, MAX_DISPLAY_NAME_LENGTH - ` ${number}`.length)} ${number}`;
