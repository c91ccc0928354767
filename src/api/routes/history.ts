import { z } from 'zod/mini';
import { type HistoryEntry, storedTraineeSchema } from '#classroom';
import { outline, readonlyArray, readonlyObject } from '#schema';
import { route } from '../route.ts';
import { queryFlag } from '../shared-schemas.ts';

/** The instructor's routes for reading the history, undoing removals and erasing trainees. */
export const historyRoutes = {
  list: route('GET', '/class/trainer/classes/:id/history', {
    response: readonlyObject({
      history: readonlyArray(
        outline<HistoryEntry>({ n: z.number(), kind: z.string(), at: z.number(), by: z.string() }),
      ),
    }),
  }),
  restore: route('POST', '/class/trainer/classes/:id/history/:n/restore', {
    query: z.object({ team: queryFlag }),
  }),
  purge: route('POST', '/class/trainer/classes/:id/history/:n/purge', {
    query: z.object({ team: queryFlag }),
  }),
  void: route('POST', '/class/trainer/classes/:id/history/:n/void'),
  listTrainees: route('GET', '/class/trainer/classes/:id/trainees', {
    response: readonlyObject({ trainees: readonlyArray(storedTraineeSchema) }),
  }),
  eraseTrainee: route('DELETE', '/class/trainer/classes/:id/trainees/:trainee'),
};
