import { z } from 'zod/mini';
import {
  BYTES_PER_MB,
  gradingRules,
  ownResultSchema,
  type Round,
  type SavedDeskState,
  type Seat,
  seatNameRequestSchema,
  ungradedReasons,
  workspaceSchema,
} from '#classroom';
import type { CompiledLevel } from '#levels';
import { readonlyObject, trusted } from '#schema';
import type { RecordedRun } from '#session';
import { route } from '../route.ts';

const gradingOutlookSchema = readonlyObject({
  /** Why an attempt that ends now would not be graded. */
  notice: z.optional(z.enum(ungradedReasons)),
  /** The number of attempts that can still be graded, including one that is in progress. */
  attemptsLeft: z.optional(z.number()),
  /** Present while a lab that has closed still accepts the run's report. */
  reportMsLeft: z.optional(z.number()),
  /** Present if the trainee has not taken part in their team's current attempt. */
  wasAbsent: z.optional(z.boolean()),
  /** The course's rule, which can change while the lab is open. */
  rule: z.optional(z.enum(gradingRules)),
});
export type GradingOutlook = z.infer<typeof gradingOutlookSchema>;

/** The server's copy of a seat and its run. */
export interface SeatResponse
  extends RecordedRun,
    Round,
    Omit<GradingOutlook, 'rule'>,
    Pick<SavedDeskState, 'hasSeenAnswer' | 'seenAnswers'> {
  readonly seat: Seat;
  /** Null if the server no longer has the level, as when the class is being deleted. */
  readonly level: CompiledLevel | null;
  readonly isFinished?: boolean | undefined;
  readonly kept: { readonly attempt: number; readonly seq: number };
}

type SeatReply =
  | SeatResponse
  | { readonly isExam: true; readonly coursePin?: string | undefined }
  | { readonly isCourse: true };

/** The routes that a trainee uses with the token of a seat. */
export const seatRoutes = {
  open: route('GET', '/class/seat', { response: trusted<SeatReply>() }),
  getGrading: route('GET', '/class/seat/grading', { response: gradingOutlookSchema }),
  getResult: route('GET', '/class/seat/result', { response: ownResultSchema }),
  rename: route('POST', '/class/seat/name', { body: seatNameRequestSchema }),
  getScripts: route('GET', '/class/seat/scripts/:level', { response: z.nullable(workspaceSchema) }),
  saveScripts: route('POST', '/class/seat/scripts/:level', {
    body: workspaceSchema,
    bodyLimit: 2 * BYTES_PER_MB,
  }),
  signOut: route('DELETE', '/class/seat/session'),
  /** Takes the token of a request for admission. `token` is the seat's, once the instructor has agreed. */
  getRequest: route('GET', '/class/seat/request', {
    response: readonlyObject({ number: z.string(), token: z.nullable(z.string()) }),
  }),
  cancelRequest: route('DELETE', '/class/seat/request'),
};
