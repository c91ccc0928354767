import type { LmsPackageConfig } from '#lms';
import { hrefOf, type Route } from './route.ts';

/** The pages that a plan or module package includes in addition to its steps. */
const OUTLINE_SCREENS = ['course', 'handbook', 'try'];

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

/** Whether a URL fragment points to a page that the package includes. */
export function isRouteInPackage({ levels, exam, outline }: LmsPackageConfig, hash: string): boolean {
  const [screen = '', id = '', part = ''] = hash.replace(/^#\//, '').split(/[/?]/);
  if (screen === 'settings') return true;
  if (exam !== null) return screen === 'practice' && id === exam;
  if (outline !== undefined)
    return (
      OUTLINE_SCREENS.includes(screen) || outline.steps.includes(screen === 'learn' ? `${id}/${part}` : id)
    );
  if (levels.length > 1) return !['', 'class', 'trainer', 'editor'].includes(screen);
  return levels.includes(id);
}

/** Whether the package has its own page for a route, which starts graded runs or shows the grades. */
export function hasPackageScreen({ levels, exam }: LmsPackageConfig, route: Route): boolean {
  if (route.screen === 'play' || route.screen === 'debrief') return levels.includes(route.levelId);
  return route.screen === 'course' && exam === null;
}
