import type { FastifyInstance } from 'fastify';
import { labRoutes } from '#api';
import type { TeamLineup } from '#classroom';
import { type Course, isCourseSeat, type Lab } from '../classes/class-kinds.ts';
import { listActivitySeats } from '../course/activity-seats.ts';
import { getAuthorship } from '../history/authorship.ts';
import { findCourseOf } from '../history/history-store.ts';
import { addRoute } from '../http/add-route.ts';
import { HttpError } from '../http/requests.ts';
import type { ServerServices } from '../services.ts';
import { moveMember } from './move-member.ts';
import { describeForInstructor, isTeamLab } from './team-seats.ts';
import { listTeams } from './team-store.ts';

/** Adds the instructor's routes for reading and changing the teams of a lab. */
export function addLineupRoutes(app: FastifyInstance, services: ServerServices): void {
  const { store } = services;
  const findTeamLab = async (id: string) => {
    const lab = await store.classBy('id', id);
    const course = lab && (await findCourseOf(store, lab));
    if (lab?.kind !== 'lab' || !isTeamLab(lab) || course === null) throw new HttpError(404, 'noClass');
    return { lab, course };
  };

  addRoute(app, labRoutes.getLineup, async ({ params }) => {
    const { lab, course } = await findTeamLab(params.id);
    return readLineup(services, course, lab);
  });

  addRoute(app, labRoutes.placeInTeam, async ({ params, instructor, readBody }) => {
    const placement = readBody();
    const { lab, course } = await findTeamLab(params.id);
    const trainee = await store.seatBy('id', placement.trainee);
    if (!isCourseSeat(trainee) || trainee.classId !== course.id) throw new HttpError(404, 'noSeat');
    await moveMember(services, trainee, lab, placement.team, await getAuthorship(services, instructor));
    return {};
  });
}

async function readLineup({ store, courses }: ServerServices, course: Course, lab: Lab): Promise<TeamLineup> {
  const [seats, members, states, links, historyOf] = await Promise.all([
    store.seatsOf(lab.id),
    listTeams(store.db, lab.id),
    store.states(lab.id),
    listActivitySeats(store.db, 'class', lab.id),
    courses.adjustments.read('class', course.id),
  ]);
  const trainees = new Map(links.map(({ seat, trainee }) => [seat, trainee]));
  const teams = seats.flatMap(({ id, name }) => {
    const own = members.get(id);
    const state = states.get(id);
    // A team without members is listed if it has a run, so that a trainee can be moved back to it.
    if (own === undefined || (own.length === 0 && state === undefined)) return [];
    const described = describeForInstructor(own, state).map((one, index) => {
      const seat = own[index]?.seat ?? '';
      return { ...one, seat, trainee: trainees.get(seat) ?? '' };
    });
    return { id, name, isFinished: state?.isFinished === true, members: described };
  });
  const placed = new Set(teams.flatMap((team) => team.members.map(({ trainee }) => trainee)));
  const unplaced = (await courses.roster.list(course.id))
    .filter(({ id, hasJoined }) => hasJoined && !placed.has(id) && !historyOf(id, lab.id).at(-1)?.isExcused)
    .map(({ id, name }) => ({ trainee: id, name }));
  return { teams, unplaced };
}
