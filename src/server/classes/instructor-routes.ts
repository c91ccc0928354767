import type { FastifyInstance } from 'fastify';
import { classRoutes, deskRoutes, labRoutes } from '#api';
import { getRunSeed, OWN_DESIGN, type Round } from '#classroom';
import { toChallengeId } from '#session';
import { canAccess, ownedBy } from '../accounts/access-control.ts';
import { ADMINISTRATOR } from '../accounts/instructor-accounts.ts';
import { markDueReports } from '../course/report-deadline.ts';
import { getAuthorship } from '../history/authorship.ts';
import { findCourseOf } from '../history/history-store.ts';
import { removeActivity } from '../history/remove.ts';
import { addRoute } from '../http/add-route.ts';
import { HttpError } from '../http/requests.ts';
import type { ServerServices } from '../services.ts';
import type { ClassStore } from '../store/class-store.ts';
import { readSeatLevel } from '../store/seat-levels.ts';
import { findTeammates } from '../team/team-seats.ts';
import { toClassRecord, toSeatRecord } from './class-format.ts';
import { hasParentCourse, isLabSeat, type SeatIn } from './class-kinds.ts';
import { draftRequestedLab } from './draft-level.ts';
import { deriveClassId, getOrCreateClass } from './new-class.ts';
import { deleteClass } from './retention.ts';

/** How long the live overview waits for verification, so that one slow run does not freeze the table. */
const LIVE_WAIT_MS = 400;

/** Adds the instructor's routes for managing classes. */
export function addClassRoutes(app: FastifyInstance, services: ServerServices): void {
  const { store, overview, levels, accounts } = services;
  addRoute(app, classRoutes.list, async ({ instructor }) => ({
    classes: (await store.classes())
      .filter((one) => !hasParentCourse(one) && canAccess(instructor, one))
      .map(toClassRecord),
    levels: levels.ids(),
    owners: Object.fromEntries(
      (instructor === ADMINISTRATOR ? await accounts.list() : []).map(({ id, name }) => [id, name]),
    ),
  }));

  addRoute(app, labRoutes.create, async ({ instructor, readBody }) => {
    const { requestId, ...options } = readBody();
    if (options.design === OWN_DESIGN)
      throw new HttpError(400, 'needsChallenge', toChallengeId(options.levelId) ?? options.levelId);
    const ownership = ownedBy(instructor);
    const draft = draftRequestedLab(deriveClassId('lab', ownership.owner, requestId), levels, {
      ...options,
      ...ownership,
    });
    return toClassRecord(await getOrCreateClass(store, draft));
  });

  addRoute(app, classRoutes.remove, async ({ params, instructor }) => {
    const found = await store.classBy('id', params.id);
    if (found === null) return {};
    const course = await findCourseOf(store, found);
    const author = await getAuthorship(services, instructor);
    if (course !== null && found.kind !== 'course') await removeActivity(store, course, found, author);
    else {
      await deleteClass(store, app.log, found, author.by);
      await services.snapshots.recheck();
    }
    return {};
  });

  addRoute(app, labRoutes.getDesks, async ({ params, readQuery }) => {
    const found = await store.classBy('id', params.id);
    if (found === null) throw new HttpError(404, 'noClass');
    const desks = await overview.desks(found.id, readQuery().live === undefined ? undefined : LIVE_WAIT_MS);
    return {
      class: toClassRecord(found),
      desks: await markDueReports(services, found, desks),
      clock: Date.now(),
    };
  });

  addRoute(app, labRoutes.listFaults, async ({ params, readBody }) => {
    const { seats } = readBody();
    return {
      faults: await overview.faults(params.id, seats),
      playing: await overview.playing(params.id, seats),
    };
  });
}

/** Returns a seat with the seed that replays one of its runs. */
const withRunSeed = (seat: SeatIn, round: Round) =>
  toSeatRecord(isLabSeat(seat) ? { ...seat, seed: getRunSeed(seat.seed, seat.class, round) } : seat);

/** Adds the instructor's routes for managing individual seats. */
export function addSeatManagementRoutes(app: FastifyInstance, store: ClassStore): void {
  addRoute(app, deskRoutes.getLevel, async ({ params }) => {
    const seat = await store.seatBy('id', params.id);
    if (!isLabSeat(seat)) throw new HttpError(404, 'noSeat');
    return readSeatLevel(store, seat);
  });

  addRoute(app, deskRoutes.getLog, async ({ params, readQuery }) => {
    const seat = await store.seatBy('id', params.id);
    if (seat === null) throw new HttpError(404, 'noSeat');
    const state = await store.state(seat.id);
    const query = readQuery();
    const after = query.attempt === state?.attempt ? (query.seq ?? 0) : 0;
    const entries = state === null ? [] : (await store.run(seat.id, state, after)).entries;
    return {
      seat: withRunSeed(seat, state ?? {}),
      state,
      entries,
      members: await findTeammates(store.db, seat),
    };
  });

  addRoute(app, deskRoutes.getAttempt, async ({ params }) => {
    const [seat, current] = await Promise.all([store.seatBy('id', params.id), store.state(params.id)]);
    if (seat === null || current === null) throw new HttpError(404, 'noSeat');
    const states = [...(await store.pastStates(seat.id, 1, current.attempt)), current];
    const state = states.find(({ attempt }) => attempt === Number(params.attempt));
    if (state === undefined) throw new HttpError(404, 'noSeat');
    const { entries } = await store.run(seat.id, state);
    return { seat: withRunSeed(seat, state), state, entries, members: await findTeammates(store.db, seat) };
  });
}
