import { z } from 'zod/mini';
import { readonlyArray, readonlyObject } from '#schema';
import { id } from '../fields.ts';
import { teammateSchema } from './roles.ts';

/** A trainee, with the ID of their seat in the course. */
const lineupTraineeSchema = readonlyObject({
  trainee: z.string(),
  name: z.string(),
});

export const lineupTeamSchema = readonlyObject({
  id: z.string(),
  name: z.string(),
  isFinished: z.boolean(),
  /** `seat` is a member's own seat in the lab. */
  members: readonlyArray(
    readonlyObject({ ...teammateSchema.shape, ...lineupTraineeSchema.shape, seat: z.string() }),
  ),
});
export type LineupTeam = z.infer<typeof lineupTeamSchema>;

/** The instructor's view of a team lab. */
export const teamLineupSchema = readonlyObject({
  teams: readonlyArray(lineupTeamSchema),
  /** The trainees who have joined the course, are not excused and have no team. */
  unplaced: readonlyArray(lineupTraineeSchema),
});
export type TeamLineup = z.infer<typeof teamLineupSchema>;

/** Validates a request to place a trainee in a team, or in a new one if `team` is null. */
export const teamPlacementSchema = z.strictObject({ trainee: id, team: z.nullable(id) });
