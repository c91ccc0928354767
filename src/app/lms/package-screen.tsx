import { lazyView } from '#ui';
import type { Route } from '../platform/routes/route.ts';
import { packageAttempt } from './package-attempt.ts';
import { PackageOverview } from './package-overview.tsx';

const Play = lazyView(async () => (await import('./package-play-screen.tsx')).PackagePlayScreen);
const Debrief = lazyView(async () => (await import('./package-debrief-screen.tsx')).PackageDebriefScreen);

/** Shows a page that a SCORM package replaces with its own. See `hasPackageScreen`. */
export function PackageScreen({ route }: { readonly route: Route }) {
  const attempt = packageAttempt.get();
  if (attempt === null) throw new Error('PackageScreen requires a package with labs');
  if (route.screen === 'play') return <Play attempt={attempt} route={route} />;
  if (route.screen === 'debrief') return <Debrief attempt={attempt} levelId={route.levelId} />;
  const course = route.screen === 'course' ? route : null;
  return <PackageOverview attempt={attempt} unknown={course?.unknown ?? null} moduleId={course?.moduleId} />;
}
