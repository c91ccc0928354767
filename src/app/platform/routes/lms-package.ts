import type { LmsPackageConfig } from '#lms';
import { hrefOf, type Route } from './route.ts';

/** Returns a package's start page. */
export function getPackageHome({ levels: [first = '', ...others], exam, outline }: LmsPackageConfig): Route {
  if (exam !== null) return { screen: 'practice', path: [exam] };
  return others.length > 0 || outline !== undefined
    ? { screen: 'course', unknown: null }
    : { screen: 'briefing', levelId: first };
}

/** Returns the URL fragment of a package's start page. */
export const getPackageHomeHref = (lmsPackage: LmsPackageConfig): string =>
  hrefOf(getPackageHome(lmsPackage));

/** Whether the package has its own page for a route, which starts graded runs or shows the grades. */
export function hasPackageScreen({ levels, exam }: LmsPackageConfig, route: Route): boolean {
  if (route.screen === 'play' || route.screen === 'debrief') return levels.includes(route.levelId);
  return route.screen === 'course' && exam === null;
}
