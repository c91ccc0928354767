import type { LmsPackageConfig } from '#lms';
import { hrefOf } from '../routes/route.ts';

/** Returns the URL fragment of a package's start page. */
export function getPackageHomeHref({ levels: [first = '', ...others], exam }: LmsPackageConfig): string {
  if (exam !== null) return hrefOf({ screen: 'practice', path: [exam] });
  return hrefOf(
    others.length > 0 ? { screen: 'course', unknown: null } : { screen: 'briefing', levelId: first },
  );
}

/** Whether a URL fragment points to a page that the package includes. */
export function isRouteInPackage({ levels, exam }: LmsPackageConfig, hash: string): boolean {
  const [screen = '', id = ''] = hash.replace(/^#\//, '').split(/[/?]/);
  if (screen === 'settings') return true;
  if (exam !== null) return screen === 'practice' && id === exam;
  if (levels.length > 1) return !['', 'class', 'trainer', 'editor'].includes(screen);
  return levels.includes(id);
}
