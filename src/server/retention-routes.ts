import type { FastifyInstance } from 'fastify';
import { DAY_MS, isExpiring, retentionRequestSchema } from '#classroom';
import { ADMINISTRATOR } from './accounts/instructor-accounts.ts';
import { toClassRecord } from './class-format.ts';
import { listClassIds, withExpiry } from './class-kinds.ts';
import { type ById, HttpError, parseRequest } from './requests.ts';
import type { ServerServices } from './services.ts';
import { updateClass } from './store/class-rows.ts';

/** Adds the routes that control when a class, course or exam session is deleted. */
export function addRetentionRoutes(app: FastifyInstance, { store, courses }: ServerServices): void {
  const classOf = async (id: string) => {
    const found = await store.classBy('id', id);
    if (found === null) throw new HttpError(404, 'noClass');
    return found;
  };

  app.post<ById>('/classes/:id/retention', async ({ params, body }) => {
    const found = await classOf(params.id);
    const keptUntil = Date.now() + parseRequest(retentionRequestSchema, body).keptDays * DAY_MS;
    for (const id of listClassIds(found))
      await updateClass(store.db, id, (one) => ({ ...withExpiry(one, keptUntil), warnedAt: undefined }));
    if (found.kind === 'course')
      for (const id of found.activities) await courses.syncExamWindow(await courses.get(found.id), id);
    return {};
  });

  // The dashboard calls this route when it shows the warning. Only the owner's notice period counts.
  app.post<ById>('/classes/:id/warned', async ({ params, instructor }) => {
    const found = await classOf(params.id);
    const now = Date.now();
    if (isExpiring(toClassRecord(found), now) && (found.owner ?? ADMINISTRATOR) === instructor)
      await updateClass(store.db, found.id, (one) => ({ ...one, warnedAt: one.warnedAt ?? now }));
    return {};
  });
}
