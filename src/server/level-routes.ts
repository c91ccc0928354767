import type { FastifyInstance } from 'fastify';
import { type ClassRecord, getLevelStorageKey } from '#classroom';
import { canAccess } from './accounts/access-control.ts';
import { type ById, HttpError } from './requests.ts';
import type { ServerServices } from './services.ts';

/** Returns a class's level, including its faulty runs if the server still has the same version of it. */
async function loadClassLevel({ store, levels }: ServerServices, { settings }: ClassRecord) {
  const body = await store.level(getLevelStorageKey(settings));
  if (body === null) throw new HttpError(404, 'noLevel', settings.levelId);
  const source = levels.load(settings.levelId);
  return { ...(source?.hash === settings.levelHash ? source : {}), ...JSON.parse(body) };
}

/** Adds the routes that serve the levels of an instructor's classes. */
export function addLevelRoutes(app: FastifyInstance, services: ServerServices): void {
  const { store } = services;

  app.get<ById>('/classes/:id/levels', async ({ params }) => {
    const found = await store.classBy('id', params.id);
    if (found === null) throw new HttpError(404, 'noClass');
    const { title, course } = found.settings;
    const members = course && (await Promise.all(course.activities.map((id) => store.classBy('id', id))));
    const labs = (members ?? [found]).flatMap((lab) => (lab && lab.settings.exam === undefined ? lab : []));
    return {
      title,
      isCourse: course !== undefined,
      levels: await Promise.all(labs.map((lab) => loadClassLevel(services, lab))),
    };
  });

  // Accepts a storage key or a level hash. A hash selects the level of the newest class with that hash.
  app.get<{ Params: { readonly hash: string } }>(
    '/levels/:hash',
    async ({ instructor, params: { hash } }) => {
      const own = (await store.classes())
        .map(({ settings }) => settings)
        .filter((one) => canAccess(instructor, one));
      const match =
        own.find((one) => getLevelStorageKey(one) === hash) ?? own.find((one) => one.levelHash === hash);
      return JSON.parse((match && (await store.level(getLevelStorageKey(match)))) ?? 'null');
    },
  );
}
