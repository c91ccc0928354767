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

const command: z.ZodMiniType<{ type: string }, { type: string }> = z.looseObject({ type: key });

const messageText = createTextLineSchema(MAX_TEAM_MESSAGE_LENGTH);

export const isValidTeamMessage = (text: string): boolean => messageText.safeParse(text).success;

const teamActionSchema = z.discriminatedUnion('kind', [
  /** `following` holds the other commands of an action that is applied whole or not at all. */
  z.strictObject({
    kind: z.literal('command'),
    command,
    following: z.optional(z.array(command).check(z.minLength(1), z.maxLength(50))),
  }),
  /** The host has executed none of an event's commands, because one of them would have been rejected. */
  z.strictObject({
    kind: z.literal('rejected'),
    event: count,
    reason: key,
    params: z.record(key, z.union([key, z.number()])),
  }),
  /** The member's own browser has rejected a command. It never runs, but repeating it needs attention. */
  z.strictObject({ kind: z.literal('blocked'), command: command as z.ZodMiniType<Command, Command> }),
  z.strictObject({ kind: z.literal('message'), text: messageText }),
  /** The member has read the briefing. */
  z.strictObject({ kind: z.literal('ready') }),
  /** The member has used the lab after the briefing. The server notes it, but stores no event. */
  z.strictObject({ kind: z.literal('active') }),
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
export type MemberAction = Exclude<z.infer<typeof teamActionSchema>, { kind: 'command' }> | CommandAction;

export type TeamAction =
  | MemberAction
  /** The instructor has moved the member to another team. Only the server adds this. */
  | { readonly kind: 'left'; readonly name: string };

interface CommandAction {
  readonly kind: 'command';
  readonly command: Command;
  readonly following?: readonly Command[];
}

export const toCommandAction = (command: Command, ...following: readonly Command[]): CommandAction => ({
  kind: 'command',
  command,
  ...(following.length > 0 && { following }),
});

export const listActionCommands = (action: TeamAction): readonly Command[] =>
  action.kind === 'command' ? [action.command, ...(action.following ?? [])] : [];

/** `id` is an idempotency key. A request with a `teamId` is rejected if the member has left that team. */
export const teamEventRequestSchema = z.strictObject({
  id,
  teamId: z.optional(id),
  attempt: z.int32(),
  action: teamActionSchema,
});
export type TeamEventRequest = Omit<z.infer<typeof teamEventRequestSchema>, 'action'> & {
  readonly action: MemberAction;
};

/** A stored action. `n` is its sequence number, which starts at 1 in each team. */
export interface TeamEvent {
  readonly n: number;
  readonly id: string;
  readonly member: TeamRole;
  readonly attempt: number;
  readonly action: TeamAction;
}

/** Adds the names of those who had each member's role earlier, because the log names only roles. */
export const withPredecessors = (
  members: readonly Teammate[],
  events: readonly TeamEvent[],
): readonly Teammate[] =>
  members.map((one) => {
    const predecessors = events.flatMap(({ member, action }) =>
      action.kind === 'left' && member === one.role ? action.name : [],
    );
    return predecessors.length === 0 ? one : { ...one, predecessors };
  });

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
  teamId: z.optional(id),
  cursor: teamCursorSchema,
});
export type TeamUpdateRequest = z.infer<typeof teamUpdateRequestSchema>;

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
  readonly clock: TeamClock;
}

/** The state of an unfinished run's clock. It is `unknown` while the host is not responding. */
export type TeamClock = 'running' | 'paused' | 'unknown';

/** One opening of a team lab by a member. It ends their previous visit. */
export interface TeamVisit {
  readonly id: string;
  readonly teamId: string;
  readonly teamName: string;
  readonly member: TeamRole;
  /** The token for the team's desk if this browser hosts the simulation. Each new host revokes the previous token. */
  readonly deskToken: string | null;
  readonly update: TeamUpdate;
}
