import type { FastifyInstance } from 'fastify';
import { classRoutes } from '#api';
import { isExpiring } from '#classroom';
import { DAY_MS } from '#kernel';
import { ADMINISTRATOR } from './accounts/instructor-accounts.ts';
import { addRoute } from './add-route.ts';
import { toClassRecord } from './class-format.ts';
import { listClassIds, withExpiry } from './class-kinds.ts';
import { HttpError } from './requests.ts';
import type { ServerServices } from './services.ts';
import { updateClass } from './store/class-rows.ts';

/** Adds the routes that control when a class, course or exam session is deleted. */
export function addRetentionRoutes(app: FastifyInstance, { store, courses }: ServerServices): void {
  const classOf = async (id: string) => {
    const found = await store.classBy('id', id);
    if (found === null) throw new HttpError(404, 'noClass');
    return found;
  };

  addRoute(app, classRoutes.setRetention, async ({ params, readBody }) => {
    const found = await classOf(params.id);
    const keptUntil = Date.now() + readBody().keptDays * DAY_MS;
    for (const id of listClassIds(found))
      await updateClass(store.db, id, (one) => ({ ...withExpiry(one, keptUntil), warnedAt: undefined }));
    if (found.kind === 'course')
      for (const id of found.activities) await courses.syncExamWindow(await courses.get(found.id), id);
    return {};
  });

  // The dashboard calls this route when it shows the warning. Only the owner's notice period counts.
  addRoute(app, classRoutes.markWarned, async ({ params, instructor }) => {
    const found = await classOf(params.id);
    const now = Date.now();
    if (isExpiring(toClassRecord(found), now) && (found.owner ?? ADMINISTRATOR) === instructor)
      await updateClass(store.db, found.id, (one) => ({ ...one, warnedAt: one.warnedAt ?? now }));
    return {};
  });
}
