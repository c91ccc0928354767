import { z } from 'zod/mini';
import { count } from './fields.ts';

/** A poll closes after this long unless the presenter renews it, so a closed window leaves no poll open. */
export const POLL_LEASE_MS = 90_000;
const MAX_OPTIONS = 20;

const id = z.string().check(z.regex(/^[a-z0-9-]{1,80}$/));

/** A prediction is identified by its module and its introduction screen. */
const predictionFields = { module: id, screen: id };

/** The prediction on which a course is voting, with the IDs of its options. */
export const pollSchema = z.strictObject({
  ...predictionFields,
  options: z.array(id).check(z.minLength(2), z.maxLength(MAX_OPTIONS)),
});
export type Poll = z.infer<typeof pollSchema>;

export const voteSchema = z.strictObject({ ...predictionFields, choice: id });
export type Vote = z.infer<typeof voteSchema>;

/** The number of votes for each option that has received any. */
export const voteCountsSchema = z.array(z.object({ ...predictionFields, choice: id, votes: count }));
export type VoteCounts = z.infer<typeof voteCountsSchema>;

/** A trainee's view of the open poll. `choice` is null until they vote. */
export interface Ballot extends Pick<Poll, 'module' | 'screen'> {
  readonly choice: string | null;
}
