import type { FastifyInstance } from 'fastify';
import { type ClassSettings, DAY_MS, isExpiring, retentionRequestSchema } from '#classroom';
import { ADMINISTRATOR } from './accounts/instructor-accounts.ts';
import { type ById, HttpError, parseRequest } from './requests.ts';
import type { ServerServices } from './services.ts';
import { updateClassSettings } from './store/update-settings.ts';

const keepUntil =
  (keptUntil: number) =>
  ({ exam }: ClassSettings): Partial<ClassSettings> => ({
    keptUntil,
    warnedAt: undefined,
    ...(exam && { exam: { ...exam, keptUntil } }),
  });

/** Adds the routes that control when a class, course or exam session is deleted. */
export function addRetentionRoutes(app: FastifyInstance, { store, courses }: ServerServices): void {
  const classOf = async (id: string) => {
    const found = await store.classBy('id', id);
    if (found === null) throw new HttpError(404, 'noClass');
    return found;
  };

  app.post<ById>('/classes/:id/retention', async ({ params, body }) => {
    const { id, settings } = await classOf(params.id);
    const keptUntil = Date.now() + parseRequest(retentionRequestSchema, body).keptDays * DAY_MS;
    for (const one of [...(settings.course?.activities ?? []), id])
      await updateClassSettings(store.db, one, keepUntil(keptUntil));
    for (const activity of settings.course?.activities ?? [])
      await courses.syncExamWindow(await courses.get(id), activity);
    return {};
  });

  // The dashboard calls this route when it shows the warning. Only the owner's notice period counts.
  app.post<ById>('/classes/:id/warned', async ({ params, instructor }) => {
    const found = await classOf(params.id);
    const now = Date.now();
    if (isExpiring(found, now) && (found.settings.owner ?? ADMINISTRATOR) === instructor)
      await updateClassSettings(store.db, found.id, ({ warnedAt = now }) => ({ warnedAt }));
    return {};
  });
}
