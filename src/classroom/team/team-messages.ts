import { z } from 'zod/mini';
import type { Command } from '#domain';
import { count, createTextLineSchema, id } from '../fields.ts';
import type { InstructorCommand, LogEntry } from '../messages.ts';
import type { Teammate, TeamRole } from './roles.ts';

export const MAX_TEAM_MESSAGE_LENGTH = 500;
export const MAX_SHARED_OUTPUT_LENGTH = 8000;

/** The longest time for which the server holds a request for updates. */
export const TEAM_POLL_MS = 3000;

const key = z.string().check(z.maxLength(400));

const teamActionSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('command'), command: z.looseObject({ type: key }) }),
  z.strictObject({ kind: z.literal('message'), text: createTextLineSchema(MAX_TEAM_MESSAGE_LENGTH) }),
  /** The member has read the briefing. */
  z.strictObject({ kind: z.literal('ready') }),
  z.strictObject({ kind: z.literal('hand'), isRaised: z.boolean() }),
  /** One entry of `ObjectiveTracker.shown`. */
  z.strictObject({ kind: z.literal('hint'), key, count: count.check(z.maximum(100)) }),
  /** The text of pinned command output, which cannot be rebuilt from the log. */
  z.strictObject({
    kind: z.literal('output'),
    key,
    text: z.string().check(z.maxLength(MAX_SHARED_OUTPUT_LENGTH)),
  }),
]);

/** Something that a member shares with their team. */
export type TeamAction =
  | Exclude<z.infer<typeof teamActionSchema>, { kind: 'command' }>
  | { readonly kind: 'command'; readonly command: Command };

/** `id` is an idempotency key. */
export const teamEventRequestSchema = z.strictObject({ id, attempt: z.int32(), action: teamActionSchema });

/** A stored action. `n` is its sequence number, which starts at 1 in each team. */
export interface TeamEvent {
  readonly n: number;
  readonly id: string;
  readonly member: TeamRole;
  readonly attempt: number;
  readonly action: TeamAction;
}

/** Validates a member's position in the team's log, its events and the instructor's commands. */
const teamCursorSchema = z.strictObject({
  /** Increases with every change to the team. */
  version: z.int32(),
  attempt: z.int32(),
  seq: z.int32(),
  events: z.int32(),
  orders: z.int32(),
});
export type TeamCursor = z.infer<typeof teamCursorSchema>;

export const teamVisitRequestSchema = z.strictObject({ simVersion: count });
export const teamUpdateRequestSchema = z.strictObject({
  simVersion: count,
  cursor: teamCursorSchema,
});

/** Everything that has happened in a team since a cursor. */
export interface TeamUpdate {
  /** The ID of the member's latest visit. A tab with another one must stop. */
  readonly visit: string;
  readonly cursor: TeamCursor;
  readonly members: readonly Teammate[];
  readonly events: readonly TeamEvent[];
  readonly orders: readonly InstructorCommand[];
  readonly entries: readonly LogEntry[];
  /** The simulated time that the run has reached. */
  readonly now: number;
}

/** One opening of a team lab by a member. It ends their previous visit. */
export interface TeamVisit {
  readonly id: string;
  readonly teamName: string;
  readonly member: TeamRole;
  /** The token for the team's desk if this browser hosts the simulation. Each new host revokes the previous token. */
  readonly deskToken: string | null;
  readonly update: TeamUpdate;
}
