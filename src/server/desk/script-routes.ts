import type { FastifyInstance } from 'fastify';
import { seatRoutes } from '#api';
import { requireSeat } from '../admission/seat-sessions.ts';
import type { AnyClass } from '../classes/class-kinds.ts';
import { addRoute } from '../http/add-route.ts';
import { HttpError } from '../http/requests.ts';
import type { ServerServices } from '../services.ts';
import { insertForSeat } from '../store/insert-for-seat.ts';
import { fromJson, toJson } from '../store/json.ts';

/** Adds the routes that keep a trainee's scripts for their other computers. Scripts never affect a grade. */
export function addScriptRoutes(app: FastifyInstance, { store, exams }: ServerServices): void {
  const hasLevel = async (one: AnyClass, level: string): Promise<boolean> =>
    one.kind === 'lab'
      ? one.levelId === level
      : one.kind !== 'course' && Object.hasOwn((await exams.getContent(one.id)).levels, level);

  addRoute(app, seatRoutes.getScripts, async ({ request, params }) => {
    const { id } = await requireSeat(store, request);
    const row = await store.db
      .selectFrom('seat_scripts')
      .select('body')
      .where((eb) => eb.and({ seat: id, level: params.level }))
      .executeTakeFirst();
    return row === undefined ? null : fromJson(row.body);
  });

  addRoute(app, seatRoutes.saveScripts, async ({ request, params: { level }, readBody }) => {
    const seat = await requireSeat(store, request);
    if (!(await hasLevel(seat.class, level))) throw new HttpError(404, 'noSeat');
    const body = toJson(readBody());
    await insertForSeat(store.db, 'seat_scripts', seat.id, { level, body });
    await store.db
      .updateTable('seat_scripts')
      .set({ body })
      .where((eb) => eb.and({ seat: seat.id, level }))
      .execute();
    return {};
  });
}
