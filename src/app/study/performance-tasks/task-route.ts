import type { Route } from '../../platform/routes/route.ts';

/** Returns the route to a performance task, or to the list of tasks. */
export const taskRoute = (...id: readonly string[]): Route => ({
  screen: 'practice',
  path: ['tasks', ...id],
});
