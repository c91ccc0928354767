import { isRouteInPackage, type LmsPackageConfig } from '#lms';
import { hrefOf, type Route } from './route.ts';

/** Whether the class server served this page. That server adds a `data-class` attribute to it. */
export const isFromClassServer = (): boolean => document.documentElement.dataset['class'] !== undefined;

/** Whether the program that served this page keeps a copy of the progress on disk. */
export const hasDiskCopy = (): boolean => document.documentElement.dataset['diskCopy'] !== undefined;

/** Returns the configuration of the SCORM package that contains this page, or null outside a package. */
export function readLmsPackage(): LmsPackageConfig | null {
  const json = document.documentElement.dataset['lms'];
  return json === undefined ? null : (JSON.parse(json) as LmsPackageConfig);
}

/** Whether a link to the route works. A SCORM package redirects the routes that it does not include. */
export function canOpenRoute(route: Route): boolean {
  const lmsPackage = readLmsPackage();
  return lmsPackage === null || isRouteInPackage(lmsPackage, hrefOf(route));
}

/** Whether a built-in or custom level can be played here. A SCORM package includes only its own levels. */
export const canPlayLevel = (levelId: string): boolean => canOpenRoute({ screen: 'briefing', levelId });

export const canOpenEditor = (): boolean => canOpenRoute({ screen: 'editor', levelId: '' });
