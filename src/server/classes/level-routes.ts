import { setImmediate } from 'node:timers/promises';
import type { FastifyInstance } from 'fastify';
import { classRoutes, type HandoutLevel, labRoutes } from '#api';
import { getLevelStorageKey } from '#classroom';
import { canAccess } from '../accounts/access-control.ts';
import { describeActivity, loadActivities } from '../course/course-record.ts';
import { addRoute } from '../http/add-route.ts';
import { HttpError } from '../http/requests.ts';
import type { ServerServices } from '../services.ts';
import type { Lab } from './class-kinds.ts';

/** Returns a lab's level. Its faulty runs are not stored, so they come from the level's source files. */
async function loadClassLevel(
  { store, levels }: ServerServices,
  lab: Lab,
  withFaultyRuns: boolean,
): Promise<HandoutLevel> {
  const level = await store.level(getLevelStorageKey(lab));
  if (level === null) throw new HttpError(404, 'noLevel', lab.levelId);
  if (!withFaultyRuns) return level;
  // Compiling a custom level simulates its setup steps, so let other requests run between the labs of a course.
  await setImmediate();
  const source = levels.load(lab.levelId);
  // Faulty runs modify the solution, so they apply only to the same version of the level.
  const isSame =
    source?.hash === level.hash && JSON.stringify(source.reference) === JSON.stringify(level.reference);
  return isSame ? { ...source, ...level } : level;
}

/** Adds the routes that serve the levels of an instructor's classes. */
export function addLevelRoutes(app: FastifyInstance, services: ServerServices): void {
  const { store } = services;

  addRoute(app, classRoutes.listLevels, async ({ params, readQuery }) => {
    const found = await store.classBy('id', params.id);
    if (found === null) throw new HttpError(404, 'noClass');
    const activities = await loadActivities(store, found);
    const labs = activities.filter((one) => one.kind === 'lab');
    const withFaultyRuns = readQuery().faultyRuns !== undefined;
    const levels = [];
    for (const lab of labs) levels.push(await loadClassLevel(services, lab, withFaultyRuns));
    return {
      title: found.title,
      isCourse: found.kind === 'course',
      levels,
      activities: activities.map((one) => describeActivity(one, null)),
    };
  });

  // Accepts a storage key or a level hash. A hash selects the level of the newest class with that hash.
  addRoute(app, labRoutes.getLevel, async ({ params, instructor }) => {
    const own = (await store.classes())
      .filter((one) => one.kind === 'lab')
      .filter((one) => canAccess(instructor, one));
    const match =
      own.find((one) => getLevelStorageKey(one) === params.hash) ??
      own.find((one) => one.levelHash === params.hash);
    return match === undefined ? null : store.level(getLevelStorageKey(match));
  });
}
