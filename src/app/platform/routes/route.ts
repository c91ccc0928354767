import { CORE_ROUTE_ID, courseRoute, LIBRARY_ID } from './course-routes.ts';
import { type ModuleRoute, moduleHref, parseModuleRoute } from './module-route.ts';
import { CHALLENGE_DESIGN, type DescribedId, parseSandboxId, type SandboxId } from './sandbox-ids.ts';

/** A screen and its URL parameters. Every screen has its own URL. */
export type Route =
  | { readonly screen: 'title' }
  /** `unknown` is an unrecognized URL fragment for the course map to report. See `courseRoute` for `moduleId`. */
  | { readonly screen: 'course'; readonly unknown: string | null; readonly moduleId?: string }
  | ModuleRoute
  /** `seed` presets the seed of the run that the briefing starts. */
  | {
      readonly screen: 'briefing';
      readonly levelId: string;
      readonly seed?: number;
      readonly onYourOwn?: boolean;
    }
  /**
   * A null seed resumes the run in progress, or starts a new run with a random seed. `onYourOwn` applies
   * only to a new run.
   */
  | {
      readonly screen: 'play';
      readonly levelId: string;
      readonly seed: number | null;
      readonly onYourOwn?: boolean;
    }
  | { readonly screen: 'debrief'; readonly levelId: string }
  /** A year in production for a design challenge: its start page or, with `isRun`, its current run. */
  | { readonly screen: 'year'; readonly levelId: string; readonly isRun?: true }
  /** The custom level editor. */
  | { readonly screen: 'editor'; readonly levelId: string }
  | { readonly screen: 'settings' }
  /** Practice questions. `path` selects a subpage, such as an exam. */
  | { readonly screen: 'practice'; readonly path?: readonly string[] }
  /** The list of exams. Each exam's own pages are `practice` routes. */
  | { readonly screen: 'exams' }
  /** A handbook page, or the table of contents if `page` is null. */
  | { readonly screen: 'handbook'; readonly page: string | null }
  /** Free play in the sandbox, or the list of templates if `sandboxId` is null. */
  | { readonly screen: 'sandbox'; readonly sandboxId: SandboxId | null }
  /** The form that describes a cluster. It edits one of the user's clusters, or begins with a template. */
  | { readonly screen: 'describe-cluster'; readonly source: DescribedId | null }
  /** The sandbox's comparison of a 2003 cluster with a current one. `experiment` is the rest of the path. */
  | { readonly screen: 'then-and-now'; readonly experiment: string }
  /** An exercise for a handbook page or exam question. `back` is the URL to return to. */
  | { readonly screen: 'try'; readonly room: string; readonly back: string | null }
  /** The trainee's class page. Prompts for the PIN if it is null. `path` selects a page of a hosted exam. */
  | { readonly screen: 'class'; readonly pin: string | null; readonly path?: readonly string[] }
  /** Verifies a certificate that this server issued. Prompts for the code if it is null. */
  | { readonly screen: 'certificate'; readonly code: string | null }
  /** The instructor dashboard, with an optional selected class. */
  | { readonly screen: 'trainer'; readonly classId: string | null; readonly view: InstructorSubroute };

const INSTRUCTOR_PAGES = [
  'desks',
  'debrief',
  'projector',
  'presenter',
  'exam',
  'course',
  'teach',
  'people',
  'grades',
  'slips',
  'handout',
  'notes',
] as const;

/** A page of the instructor dashboard. The object form selects a seat, and `isPast` opens its debrief. */
export type InstructorSubroute =
  | (typeof INSTRUCTOR_PAGES)[number]
  | { readonly seat: string; readonly isPast?: true; readonly attempt?: number };

/** Seeds are unsigned 32-bit integers. */
export const MAX_SEED = 0xffff_ffff;

/** Custom level IDs are matched by pattern because routes are parsed before browser storage is read. */
const CUSTOM_LEVEL_ID = /^own\.\d{2}-[a-z0-9-]+(?:\.(?:build|start|solve))?$/;

/** The screens that have no parameters. */
const PLAIN_SCREENS = ['settings', 'exams'] as const;

/** Parses a URL fragment. An unrecognized fragment yields the course map with `unknown` set. */
export function parseRoute(hash: string, levelIds: readonly string[]): Route {
  const [path = '', query = ''] = hash.replace(/^#/, '').split('?', 2);
  const parts = path.split('/').filter((part) => part !== '');
  const unknown: Route = { screen: 'course', unknown: hash };
  if (parts[0] === 'trainer') return parseInstructorRoute(parts.slice(1)) ?? unknown;
  if (parts[0] === 'learn') return parseModuleRoute(parts.slice(1), new URLSearchParams(query)) ?? unknown;
  if (parts[0] === 'practice') return { screen: parts[0], path: parts.slice(1) };
  if (parts[0] === 'handbook' && parts.length < 3) return { screen: parts[0], page: parts[1] ?? null };
  if (parts[0] === 'sandbox') return parseSandboxRoute(parts.slice(1)) ?? unknown;
  if (parts[0] === 'try') return parseTryRoute(parts.slice(1), query) ?? unknown;
  if (parts[0] === 'class') return parseClassRoute(parts.slice(1)) ?? unknown;
  const [screen, levelId, ...rest] = parts;
  const isYearRun = screen === 'year' && rest.join() === 'run';
  if (rest.length > 0 && !isYearRun) return unknown;
  if (levelId === undefined) {
    if (screen === undefined) return { screen: 'title' };
    if (screen === 'course') return courseRoute();
    if (screen === 'short-course') return courseRoute(CORE_ROUTE_ID);
    if (screen === 'skills') return courseRoute(LIBRARY_ID);
    if (screen === 'certificate') return { screen, code: null };
    const plain = PLAIN_SCREENS.find((one) => one === screen);
    return plain === undefined ? unknown : { screen: plain };
  }
  if (screen === 'course') return { screen, unknown: null, moduleId: levelId };
  if (screen === 'certificate') return { screen, code: levelId };
  if (!levelIds.includes(levelId) && !CUSTOM_LEVEL_ID.test(levelId)) return unknown;
  if (screen === 'debrief') return { screen: 'debrief', levelId };
  if (screen === 'year') return { screen, levelId, ...(isYearRun && { isRun: true }) };
  if (screen === 'editor' && CUSTOM_LEVEL_ID.test(levelId)) return { screen: 'editor', levelId };
  const seed = parseSeed(new URLSearchParams(query).get('seed'));
  const mode = ['own', 'realtime'].some((name) => new URLSearchParams(query).has(name)) && {
    onYourOwn: true,
  };
  if (screen === 'brief')
    return { screen: 'briefing', levelId, ...(typeof seed === 'number' && { seed }), ...mode };
  if (screen !== 'play') return unknown;
  return seed === 'invalid' ? unknown : { screen: 'play', levelId, seed, ...mode };
}

/** Returns a route's URL fragment, including the `#`. */
export function hrefOf(route: Route): string {
  switch (route.screen) {
    case 'title':
      return '#/';
    case 'course':
      return `#/course${route.moduleId === undefined ? '' : `/${route.moduleId}`}`;
    case 'settings':
    case 'exams':
      return `#/${route.screen}`;
    case 'learn':
      return moduleHref(route);
    case 'practice':
      return ['#/practice', ...(route.path ?? [])].join('/');
    case 'handbook':
      return `#/handbook${route.page === null ? '' : `/${route.page}`}`;
    case 'sandbox':
      return `#/sandbox${route.sandboxId === null ? '' : `/${route.sandboxId}`}`;
    case 'describe-cluster':
      return `#/sandbox/describe${route.source === null ? '' : `/${route.source}`}`;
    case 'then-and-now':
      return `#/sandbox/then-and-now${route.experiment === '' ? '' : `/${route.experiment}`}`;
    case 'try':
      return `#/try/${route.room}${route.back === null ? '' : `?back=${encodeURIComponent(route.back)}`}`;
    case 'class':
      return ['#/class', ...(route.pin === null ? [] : [route.pin]), ...(route.path ?? [])].join('/');
    case 'certificate':
      return `#/certificate${route.code === null ? '' : `/${route.code}`}`;
    case 'trainer':
      return instructorHref(route);
    case 'briefing':
      return levelHref('brief', route);
    case 'debrief':
    case 'editor':
      return `#/${route.screen}/${route.levelId}`;
    case 'year':
      return `#/year/${route.levelId}${route.isRun ? '/run' : ''}`;
    case 'play':
      return levelHref('play', route);
  }
}

const ID = /^[\w-]+$/;

function parseSandboxRoute([name, ...rest]: readonly string[]): Route | null {
  if (name === 'then-and-now') return { screen: name, experiment: rest.join('/') };
  const [id, ...extra] = name === 'describe' ? rest : [name, ...rest];
  const sandboxId = id === undefined ? null : parseSandboxId(id);
  if (extra.length > 0 || (id !== undefined && sandboxId === null)) return null;
  if (name !== 'describe') return { screen: 'sandbox', sandboxId };
  return sandboxId === CHALLENGE_DESIGN ? null : { screen: 'describe-cluster', source: sandboxId };
}

function parseTryRoute([room = '', ...rest]: readonly string[], query: string): Route | null {
  if (rest.length > 0 || !ID.test(room)) return null;
  const back = new URLSearchParams(query).get('back');
  return { screen: 'try', room, back: back?.startsWith('#/') === true ? back : null };
}

function parseClassRoute([first, ...path]: readonly string[]): Route | null {
  const pin = first ?? null;
  if (pin !== null && !/^\d{6}$/.test(pin)) return null;
  return { screen: 'class', pin, ...(path.length === 0 ? {} : { path }) };
}

function parseInstructorRoute(parts: readonly string[]): Route | null {
  const [classId = null, view = 'desks', subpage, attempt, ...rest] = parts;
  if (
    (attempt !== undefined && !/^[1-9]\d{0,8}$/.test(attempt)) ||
    rest.length > 0 ||
    (subpage !== undefined && subpage !== 'debrief') ||
    (classId !== null && !ID.test(classId)) ||
    !ID.test(view)
  )
    return null;
  const known = INSTRUCTOR_PAGES.find((one) => one === view);
  return {
    screen: 'trainer',
    classId,
    view: known ?? {
      seat: view,
      ...(subpage === undefined ? {} : { isPast: true }),
      ...(attempt === undefined ? {} : { attempt: Number(attempt) }),
    },
  };
}

function levelHref(page: string, route: Extract<Route, { screen: 'play' | 'briefing' }>): string {
  const { levelId, seed = null, onYourOwn } = route;
  const query = [seed !== null && `seed=${seed}`, onYourOwn && 'own'].filter(Boolean).join('&');
  return `#/${page}/${levelId}${query === '' ? '' : `?${query}`}`;
}

function instructorHref({ classId, view }: Extract<Route, { screen: 'trainer' }>): string {
  const page =
    typeof view === 'string'
      ? view
      : [view.seat, view.isPast && 'debrief', view.attempt].filter(Boolean).join('/');
  return ['#/trainer', ...(classId === null ? [] : [classId]), ...(page === 'desks' ? [] : [page])].join('/');
}

/** Whether two routes show the same page, in which case navigation preserves focus and scroll position. */
export function isSameScreen(a: Route, b: Route): boolean {
  // Answering a question updates the URL but must not move focus.
  const isQuestion = (route: Route) =>
    route.screen === 'practice' && (route.path?.[0] ?? 'question') === 'question';
  if (isQuestion(a) && isQuestion(b)) return true;
  const pageKey = (route: Route): string => {
    if ('levelId' in route && route.screen !== 'year') return route.levelId;
    if (route.screen === 'class') return (route.path ?? []).join('/');
    return route.screen === 'certificate' || route.screen === 'then-and-now' ? '' : hrefOf(route);
  };
  return a.screen === b.screen && pageKey(a) === pageKey(b);
}

function parseSeed(text: string | null): number | null | 'invalid' {
  if (text === null) return null;
  if (!/^\d{1,10}$/.test(text)) return 'invalid';
  const seed = Number(text);
  return seed <= MAX_SEED ? seed : 'invalid';
}
