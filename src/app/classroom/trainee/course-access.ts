import { type CourseStatus, traineeRoutes } from '#api';
import { SIGNED_OUT } from '#classroom';
import { type ApiError, apiRequest } from '../../platform/api/api-request.ts';
import { parseRoute, type Route } from '../../platform/routes/route.ts';
import { currentRoute, navigate } from '../../platform/routes/use-route.ts';
import type { AppServices } from '../../platform/services.ts';
import { createStore } from '../../platform/store/external-store.ts';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';
import {
  LAST_COURSE_KEY,
  readLastCoursePin,
  readSeat,
  storeSeatToken,
} from '../../platform/store/stored-seat.ts';
import { fetchCourseProgress } from './fetch-course-progress.ts';
import { hideBallot, showBallot } from './vote/ballot-layer.tsx';

const FOLLOW_POLL_MS = 3000;

/** The course that this tab follows, with the PINs of the course and of the activities that the tab has shown. */
let followed: { readonly pin: string; readonly pins: Set<string>; readonly stop: () => void } | null = null;

/** A move that had to wait for the trainee's report. `since` is when the instructor started the activity. */
export const deferredMove = createStore<{ readonly since: number; follow(): Promise<void> } | null>(null);
/** Whether the page shows a finished run. A deferred move then waits, so that the points stay in view. */
export const isShowingResult = createStore(false);

/** A course that a trainee is still in after losing their seat in one of its activities. */
export interface RemainingCourse {
  readonly pin: string;
  readonly status: 'workRemoved' | 'activityRemoved' | 'workRestored' | 'signedOut';
}

/** Returns null unless the lost seat with this PIN belonged to a course that the trainee can still open. */
export async function findRemainingCourse(
  services: AppServices,
  activityPin: string,
): Promise<RemainingCourse | null> {
  const { storage } = services;
  const parentPin = (await readSeat(storage, activityPin))?.seat?.settings.parent?.coursePin;
  // A seat in a quiz or exam does not store its course.
  const pin = parentPin ?? (await readLastCoursePin(storage));
  const seat = pin === null ? null : await readSeat(storage, pin);
  if (pin === null || seat === null) return null;
  const course = await fetchCourseProgress(services, seat.token);
  if (!course.ok) return course.error.detail === SIGNED_OUT ? { pin, status: 'signedOut' } : null;
  const index = course.value.activities.findIndex((one) => one.pin === activityPin);
  if (index >= 0) return { pin, status: course.value.trainee.cells[index] ? 'workRestored' : 'workRemoved' };
  return parentPin === undefined ? null : { pin, status: 'activityRemoved' };
}

/** Opens the trainee's seat in an activity. Returns the error if the server rejects the request. */
export async function enterActivity(
  storage: KeyValueStore,
  token: string,
  activityId: string,
  body: Parameters<typeof traineeRoutes.enterActivity>[0]['body'],
): Promise<ApiError | null> {
  const response = await apiRequest(traineeRoutes.enterActivity({ id: activityId, body }), { token });
  if (!response.ok) return response.error;
  const { pin } = response.value;
  await storeSeatToken(storage, pin, response.value.token);
  followed?.pins.add(pin);
  navigate({ screen: 'class', pin });
  return null;
}

/**
 * Moves this tab to each activity that the instructor starts, and shows each ballot. It outlives the page that
 * calls it, so that it covers all of the course's pages. Other pages and running exams are never interrupted.
 */
export function followCourse(storage: KeyValueStore, coursePin: string, shownPin: string): void {
  if (followed?.pin !== coursePin) {
    followed?.stop();
    const pins = new Set([coursePin]);
    followed = { pin: coursePin, pins, stop: pollCurrentActivity(storage, coursePin, pins) };
    void storage.write(LAST_COURSE_KEY, coursePin);
  }
  followed.pins.add(shownPin);
}

function pollCurrentActivity(
  storage: KeyValueStore,
  coursePin: string,
  pins: ReadonlySet<string>,
): () => void {
  /** When the activity that this tab last reacted to was started, or 0 if there was none. */
  let handled: number | undefined;
  let wasAwaited = false;
  const isCoursePage = (route: Route) => route.screen === 'class' && pins.has(route.pin ?? '');
  const settle = ({ current, isAwaited }: CourseStatus) => {
    handled = current?.since ?? 0;
    wasAwaited = isAwaited === true;
    deferredMove.set(null);
  };
  const follow = async (
    token: string,
    current: NonNullable<CourseStatus['current']>,
    status: CourseStatus,
  ) => {
    const failure = await enterActivity(storage, token, current.id, { isFollowing: true });
    if (failure?.code === 'reportDue')
      deferredMove.set({ since: current.since, follow: () => follow(token, current, status) });
    else if (failure?.code !== 'noServer') settle(status);
  };
  const poll = async () => {
    const token = (await readSeat(storage, coursePin))?.token ?? '';
    const response = await apiRequest(traineeRoutes.getCourseStatus(), { token });
    if (!response.ok) {
      const { code, detail } = response.error;
      return code === 'noSeat' && detail !== SIGNED_OUT ? forgetCourse(storage) : undefined;
    }
    const { current, ballot, isAwaited = false } = response.value;
    const route = currentRoute();
    const isInCourse = isCoursePage(route);
    const isOpenedFromCourse = 'back' in route && isCoursePage(parseRoute(route.back ?? '', []));
    if (ballot !== undefined && (isInCourse || isOpenedFromCourse)) void showBallot(ballot, token);
    else hideBallot();
    const isNew = current?.since !== handled || (isAwaited && !wasAwaited);
    const shouldMove = handled !== undefined && current !== null && isNew && isInCourse;
    if (!shouldMove) return settle(response.value);
    const isHeld = deferredMove.get()?.since === current.since && isShowingResult.get();
    if (!isHeld) await follow(token, current, response.value);
  };
  void poll();
  const timer = setInterval(() => void poll(), FOLLOW_POLL_MS);
  return () => {
    clearInterval(timer);
    deferredMove.set(null);
    hideBallot();
  };
}

export async function forgetCourse(storage: KeyValueStore): Promise<void> {
  followed?.stop();
  followed = null;
  await storage.remove(LAST_COURSE_KEY);
}
