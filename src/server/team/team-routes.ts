import type { FastifyInstance, FastifyRequest } from 'fastify';
import type { z } from 'zod/mini';
import { teamRoutes } from '#api';
import { type MemberAction, type TeamVisit, type teamEventRequestSchema, toCommandAction } from '#classroom';
import { type Command, isCommandAllowedForActor, parseCommand, simVersion } from '#domain';
import { requireSeat } from '../admission/seat-sessions.ts';
import { isLabSeat } from '../classes/class-kinds.ts';
import { addRoute } from '../http/add-route.ts';
import { HttpError } from '../http/requests.ts';
import { openLabSeat } from '../lab/lab-seat.ts';
import type { ServerServices } from '../services.ts';
import { swapWithLead } from './swap-roles.ts';
import { announceTeamChange, TeamService } from './team-service.ts';
import { findMember, type Member } from './team-store.ts';

/** Adds the routes that a member uses with the token of their own seat, which alone determines their team. */
export function addTeamRoutes(app: FastifyInstance, services: ServerServices): void {
  const { store } = services;
  const teams = new TeamService(store);
  const memberOf = async (request: FastifyRequest) => {
    const member = await findMember(store.db, (await requireSeat(store, request)).id);
    if (member === undefined) throw new HttpError(404, 'noSeat');
    return member;
  };

  addRoute(app, teamRoutes.beginVisit, async ({ request, readBody }) => {
    const member = await memberOf(request);
    requireSameRules(readBody());
    const [seat, desk] = await Promise.all([
      store.seatBy('id', member.seat),
      store.seatBy('id', member.team),
    ]);
    if (!isLabSeat(seat) || desk === null) throw new HttpError(404, 'noSeat');
    const begun = await teams.beginVisit(member);
    // The run is read after the previous host has lost its token, so it includes everything that was acknowledged.
    const lab = await openLabSeat(services, seat);
    const update = await teams.readUpdate(member, {
      version: 0,
      events: 0,
      orders: 0,
      ...lab.kept,
    });
    const visit: TeamVisit = { ...begun, teamId: desk.id, teamName: desk.name, member: member.role, update };
    return { ...lab, visit };
  });

  addRoute(app, teamRoutes.waitForUpdate, async ({ request, readBody }) => {
    const member = await memberOf(request);
    const { cursor, teamId, ...client } = readBody();
    requireSameRules(client);
    requireSameTeam(member, teamId);
    await teams.waitForChange(member, cursor.version);
    return teams.readUpdate(member, cursor);
  });

  addRoute(app, teamRoutes.swapWithLead, async ({ request }) => {
    const member = await memberOf(request);
    await store.db.transaction().execute((db) => swapWithLead(db, member));
    await announceTeamChange(store, member.team);
    return {};
  });

  addRoute(app, teamRoutes.addEvent, async ({ request, readBody }) => {
    const member = await memberOf(request);
    const { action, teamId, ...event } = readBody();
    requireSameTeam(member, teamId);
    await teams.addEvent(member, { ...event, action: readAction(action) });
    return {};
  });
}

function requireSameRules(client: { readonly simVersion: number }): void {
  if (client.simVersion !== simVersion) throw new HttpError(409, 'reload');
}

function requireSameTeam({ team }: Member, teamId = team): void {
  if (teamId !== team) throw new HttpError(409, 'moved');
}

function readAction(action: z.infer<typeof teamEventRequestSchema>['action']): MemberAction {
  if (action.kind === 'blocked') return { ...action, command: readCommand(action.command) };
  if (action.kind !== 'command') return action;
  return toCommandAction(readCommand(action.command), ...(action.following ?? []).map(readCommand));
}

function readCommand(input: unknown): Command {
  const parsed = parseCommand(input);
  if (!parsed.ok) throw new HttpError(400, 'malformed', 'command');
  const command = parsed.value;
  if (!isCommandAllowedForActor('trainee:1', command.type))
    throw new HttpError(403, 'notInRole', command.type);
  return command;
}
