import type { FastifyInstance } from 'fastify';
import { classRoutes } from '#api';
import { DAY_MS } from '#kernel';
import { ADMINISTRATOR } from '../accounts/instructor-accounts.ts';
import { getAuthorship } from '../history/authorship.ts';
import { addRoute } from '../http/add-route.ts';
import { HttpError } from '../http/requests.ts';
import type { ServerServices } from '../services.ts';
import { updateClass } from '../store/class-rows.ts';
import { listDamagedClasses } from '../store/damage.ts';
import { listClassIds, withExpiry } from './class-kinds.ts';
import { deleteDamagedClass } from './retention.ts';

/** Adds the routes that control how long a class, course or exam session is kept, and that report damage. */
export function addRetentionRoutes(app: FastifyInstance, services: ServerServices): void {
  const { store, courses, snapshots, accounts } = services;
  const classOf = async (id: string) => {
    const found = await store.classBy('id', id);
    if (found === null) throw new HttpError(404, 'noClass');
    return found;
  };

  addRoute(app, classRoutes.setRetention, async ({ params, readBody }) => {
    const found = await classOf(params.id);
    const keptUntil = Date.now() + readBody().keptDays * DAY_MS;
    for (const id of listClassIds(found))
      await updateClass(store.db, id, (one) => withExpiry(one, keptUntil));
    if (found.kind === 'course')
      for (const id of found.activities) await courses.syncExamWindow(await courses.get(found.id), id);
    return {};
  });

  addRoute(app, classRoutes.getDamage, async ({ instructor }) => {
    if ((await snapshots.findDamage()) === null) return { damage: null };
    // The teachers of an LMS course have no account, and need not know the server's folders.
    if (!(await accounts.exists(instructor))) return { damage: { classes: [] } };
    const rows = instructor === ADMINISTRATOR ? await listDamagedClasses(store.database).catch(() => []) : [];
    return { damage: { remedy: snapshots.getRemedy(), classes: rows.map(({ pin }) => ({ pin })) } };
  });

  addRoute(app, classRoutes.removeDamaged, async ({ params, instructor }) => {
    if (instructor !== ADMINISTRATOR) throw new HttpError(403, 'notAdministrator');
    const found = (await listDamagedClasses(store.database)).find(({ pin }) => pin === params.pin);
    if (found === undefined) return {};
    await deleteDamagedClass(store, app.log, found.id, (await getAuthorship(services, instructor)).by);
    await snapshots.recheck();
    return {};
  });
}
