import type { Route } from './route.ts';

/** Whether a screen shows answer keys, solutions or hints, or lets a candidate try out an answer. */
const revealsAnswers = {
  title: false,
  course: false,
  settings: false,
  certificate: false,
  trainer: false,
  learn: true,
  briefing: true,
  play: true,
  debrief: true,
  editor: true,
  sandbox: true,
  'describe-cluster': true,
  'then-and-now': true,
  year: true,
  try: true,
  practice: true,
  exams: true,
  handbook: true,
} as const satisfies Record<Exclude<Route['screen'], 'class'>, boolean>;

/**
 * Whether a route is unavailable while the given hosted exams are in progress. Other classes are locked too,
 * because their labs have hints and their reviews have answer keys.
 */
export function isLockedDuringExams(
  route: Route,
  exams: readonly { readonly pin: string; readonly coursePin?: string | undefined }[],
): boolean {
  if (exams.length === 0) return false;
  if (route.screen !== 'class') return revealsAnswers[route.screen];
  return (
    route.pin !== null && !exams.some(({ pin, coursePin }) => [pin, coursePin].includes(route.pin ?? ''))
  );
}
