import type { FastifyInstance } from 'fastify';
import { getLevelStorageKey } from '#classroom';
import { canAccess } from './accounts/access-control.ts';
import type { ServerServices } from './services.ts';

/** Adds the routes that serve the levels of an instructor's classes. */
export function addLevelRoutes(app: FastifyInstance, { store }: ServerServices): void {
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
