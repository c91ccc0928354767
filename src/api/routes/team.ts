import {
  type TeamUpdate,
  type TeamVisit,
  teamEventRequestSchema,
  teamUpdateRequestSchema,
  teamVisitRequestSchema,
} from '#classroom';
import { trusted } from '#schema';
import { route } from '../route.ts';
import type { SeatResponse } from './seat.ts';

export type VisitResponse = SeatResponse & { readonly visit: TeamVisit };

/** The routes that a team member uses with the token of their own seat. */
export const teamRoutes = {
  beginVisit: route('POST', '/class/team/visits', {
    body: teamVisitRequestSchema,
    response: trusted<VisitResponse>(),
  }),
  waitForUpdate: route('POST', '/class/team/updates', {
    body: teamUpdateRequestSchema,
    response: trusted<TeamUpdate>(),
  }),
  swapWithLead: route('POST', '/class/team/lead'),
  addEvent: route('POST', '/class/team/events', { body: teamEventRequestSchema }),
};
