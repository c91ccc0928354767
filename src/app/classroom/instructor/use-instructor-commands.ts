import { z } from 'zod/mini';
import { type InstructorCommand, instructorCommandSchema } from '#classroom';
import type { ApiQuery } from '../../platform/api/use-api-query.ts';
import { useInstructorQuery } from './instructor-api.ts';

/** Commands also come from other tabs and from the server, which ends remote control. */
const POLL_MS = 5000;

// A fault has no recipients if nobody had a run in progress.
const to = z.union([z.literal('all'), z.array(z.string())]);
const storedCommandSchema = z.object({
  ...instructorCommandSchema.shape,
  to,
  n: z.number(),
  given: z.number(),
});
const commandListSchema = z.object({
  orders: z.array(z.custom<InstructorCommand>((value) => storedCommandSchema.safeParse(value).success)),
});

/** Loads a class's instructor commands. */
export function useInstructorCommandList(classId: string): ApiQuery<readonly InstructorCommand[]> {
  const query = useInstructorQuery(`classes/${classId}/orders`, commandListSchema, POLL_MS);
  return { ...query, data: query.data?.orders };
}
