import { z } from 'zod/mini';
import {
  adjustmentSchema,
  deskViewSchema,
  type LogEntry,
  logEntrySchema,
  type ReportedDeskState,
  removalOptionsSchema,
  removalPreviewSchema,
  seatNameRequestSchema,
  seatSchema,
  teammateSchema,
} from '#classroom';
import { outline, readonlyArray, readonlyObject } from '#schema';
import { route } from '../route.ts';
import { levelOutline } from '../shared-schemas.ts';

/** The server's copy of a desk's log. */
const seatLogSchema = readonlyObject({
  seat: seatSchema,
  state: z.nullable(
    outline<ReportedDeskState>({
      attempt: z.number(),
      seq: z.number(),
      now: z.number(),
      view: z.optional(deskViewSchema),
    }),
  ),
  entries: readonlyArray(outline<LogEntry>(logEntrySchema.shape)),
  members: z.optional(readonlyArray(teammateSchema)),
});
export type SeatLog = z.infer<typeof seatLogSchema>;

/** A position that is not a whole number selects the whole log. */
const logPosition = z.optional(z.catch(z.pipe(z.coerce.number(), z.int32()), 0));

/** The instructor's routes for one trainee's seat. */
export const deskRoutes = {
  renewControl: route('POST', '/class/trainer/seats/:id/control'),
  rename: route('POST', '/class/trainer/seats/:id/name', { body: seatNameRequestSchema }),
  adjust: route('POST', '/class/trainer/seats/:id/adjustments/:activity', { body: adjustmentSchema }),
  getLevel: route('GET', '/class/trainer/seats/:id/level', { response: z.nullable(levelOutline) }),
  getLog: route('GET', '/class/trainer/seats/:id/log', {
    query: z.object({ attempt: logPosition, seq: logPosition }),
    response: seatLogSchema,
  }),
  getAttempt: route('GET', '/class/trainer/seats/:id/attempts/:attempt', { response: seatLogSchema }),
  previewRemoval: route('GET', '/class/trainer/seats/:id/removal', { response: removalPreviewSchema }),
  remove: route('DELETE', '/class/trainer/seats/:id', { query: removalOptionsSchema }),
};
