import type { LmsPackageConfig } from '#lms';
import { hrefOf, type Route } from './route.ts';

/** Returns a package's start page. */
export function getPackageHome({ levels: [first = '', ...others], exam }: LmsPackageConfig): Route {
  if (exam !== null) return { screen: 'practice', path: [exam] };
  return others.length > 0 ? { screen: 'course', unknown: null } : { screen: 'briefing', levelId: first };
}

/** Returns the URL fragment of a package's start page. */
export const getPackageHomeHref = (lmsPackage: LmsPackageConfig): string =>
  hrefOf(getPackageHome(lmsPackage));

/** Whether a URL fragment points to a page that the package includes. */
export function isRouteInPackage({ levels, exam }: LmsPackageConfig, hash: string): boolean {
  const [screen = '', id = ''] = hash.replace(/^#\//, '').split(/[/?]/);
  if (screen === 'settings') return true;
  if (exam !== null) return screen === 'practice' && id === exam;
  if (levels.length > 1) return !['', 'class', 'trainer', 'editor'].includes(screen);
  return levels.includes(id);
}
