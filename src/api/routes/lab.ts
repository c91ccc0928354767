import { z } from 'zod/mini';
import {
  classRecordSchema,
  deskOverviewSchema,
  gradedDeskSchema,
  injectableFaultSchema,
  instructorCommandSchema,
  newClassSchema,
  seatSelectionSchema,
  storedCommandSchema,
  teamLineupSchema,
  teamPlacementSchema,
} from '#classroom';
import { readonlyArray, readonlyObject } from '#schema';
import { route } from '../route.ts';
import { levelOutline, queryFlag } from '../shared-schemas.ts';

/** The maximum size of a request to create a class, which can include a level with all its texts. */
const MAX_LEVEL_BYTES = 2_000_000;

/** The server's current view of a class and its desks. */
const classSnapshotSchema = readonlyObject({
  class: classRecordSchema,
  desks: readonlyArray(deskOverviewSchema),
  /** The server's wall-clock time in ms. */
  clock: z.number(),
});
export type ClassSnapshot = z.infer<typeof classSnapshotSchema>;

/** A lab's desks with their part of the gradebook. */
const labResultsSchema = readonlyObject({
  ...classSnapshotSchema.shape,
  desks: readonlyArray(gradedDeskSchema),
});
export type LabResults = z.infer<typeof labResultsSchema>;

/** The instructor's routes for running a lab. */
export const labRoutes = {
  create: route('POST', '/class/trainer/classes', {
    body: newClassSchema,
    bodyLimit: MAX_LEVEL_BYTES,
    response: classRecordSchema,
  }),
  getDesks: route('GET', '/class/trainer/classes/:id/desks', {
    query: z.object({ live: queryFlag }),
    response: classSnapshotSchema,
  }),
  getResults: route('GET', '/class/trainer/classes/:id/results', { response: labResultsSchema }),
  listFaults: route('POST', '/class/trainer/classes/:id/faults', {
    body: seatSelectionSchema,
    response: readonlyObject({
      faults: readonlyArray(injectableFaultSchema),
      playing: readonlyArray(z.string()),
    }),
  }),
  listCommands: route('GET', '/class/trainer/classes/:id/orders', {
    response: readonlyObject({ orders: readonlyArray(storedCommandSchema) }),
  }),
  sendCommand: route('POST', '/class/trainer/classes/:id/orders', {
    body: instructorCommandSchema,
    response: readonlyObject({ n: z.nullable(z.number()) }),
  }),
  getLineup: route('GET', '/class/trainer/classes/:id/teams', { response: teamLineupSchema }),
  placeInTeam: route('POST', '/class/trainer/classes/:id/teams', { body: teamPlacementSchema }),
  getLevel: route('GET', '/class/trainer/levels/:hash', { response: z.nullable(levelOutline) }),
};
