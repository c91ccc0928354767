import { isRouteInPackage, type LmsPackageConfig } from '#lms';
import { getPackageHome } from './lms-package.ts';
import { hrefOf, type Route } from './route.ts';

/** The sections of the application, in navigation bar order. */
const SECTIONS = [
  ['course', { screen: 'course', unknown: null }],
  ['sandbox', { screen: 'sandbox', sandboxId: null }],
  ['practice', { screen: 'practice' }],
  ['exams', { screen: 'exams' }],
  ['handbook', { screen: 'handbook', page: null }],
  ['class', { screen: 'class', pin: null }],
  ['settings', { screen: 'settings' }],
] as const satisfies readonly (readonly [string, Route])[];

type Section = (typeof SECTIONS)[number][0];

/** A link in the navigation bar. */
export interface NavigationLink {
  /** `briefing` and `exam` are the start pages of single-level and exam packages. */
  readonly id: Section | 'briefing' | 'exam';
  readonly href: string;
  /** The `aria-current` value: `page` on the link's own page, and `true` on other pages in its section. */
  readonly current: 'page' | 'true' | undefined;
}

const sectionByScreen = {
  title: null,
  course: 'course',
  learn: 'course',
  briefing: 'course',
  play: 'course',
  debrief: 'course',
  editor: 'course',
  year: 'course',
  sandbox: 'sandbox',
  'describe-cluster': 'sandbox',
  'then-and-now': 'sandbox',
  try: null,
  practice: 'practice',
  exams: 'exams',
  certificate: 'exams',
  handbook: 'handbook',
  class: 'class',
  trainer: 'class',
  settings: 'settings',
} as const satisfies Record<Route['screen'], Section | null>;

function sectionOf(route: Route): Section | null {
  const isExam = route.screen === 'practice' && !/^(?:question|study|tasks|)$/.test(route.path?.[0] ?? '');
  return isExam ? 'exams' : sectionByScreen[route.screen];
}

/** Returns the navigation bar's links. In a SCORM package, it returns only the links that work there. */
export function listNavigationLinks(
  route: Route,
  lmsPackage: LmsPackageConfig | null,
): readonly NavigationLink[] {
  const link = (id: NavigationLink['id'], target: Route): NavigationLink => {
    const href = hrefOf(target);
    const isInSection = sectionOf(target) === sectionOf(route);
    return { id, href, current: href === hrefOf(route) ? 'page' : isInSection ? 'true' : undefined };
  };
  const links = SECTIONS.map(([id, target]) => link(id, target));
  if (lmsPackage === null) return links;
  const included = links.filter(({ href }) => isRouteInPackage(lmsPackage, href));
  const home = getPackageHome(lmsPackage);
  if (home.screen === 'course') return included;
  return [link(home.screen === 'briefing' ? 'briefing' : 'exam', home), ...included];
}

/** Whether a route has the navigation bar. Its page can still hide the bar with `useHiddenNavigation`. */
export function hasNavigationBar(route: Route): boolean {
  // An instructor often projects the pages of a class or an exam session.
  if (route.screen === 'trainer') return route.classId === null;
  if (route.screen === 'sandbox') return route.sandboxId === null;
  if (route.screen === 'year') return route.isRun !== true;
  return !['play', 'try', 'learn'].includes(route.screen);
}
