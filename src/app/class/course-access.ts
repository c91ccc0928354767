import { type ApiError, apiRequest } from '../api/api-request.ts';
import { currentRoute, navigate } from '../routes/use-route.ts';
import type { KeyValueStore } from '../store/key-value-store.ts';
import { deleteStoredSeat, readSeat, storeSeatToken } from './stored-seat.ts';

const LAST_COURSE_KEY = 'last-course';
const FOLLOW_POLL_MS = 3000;

/** The course that this tab follows, with the PINs of the course and of the labs that the tab has shown. */
let followed: { readonly pin: string; readonly pins: Set<string>; readonly stop: () => void } | null = null;

/** Returns the PIN of the course that this browser last opened, or null. */
export async function readLastCoursePin(storage: KeyValueStore): Promise<string | null> {
  const pin = await storage.read(LAST_COURSE_KEY);
  return typeof pin === 'string' ? pin : null;
}

/** Opens the trainee's seat in a lab. Returns the error if the server rejects the request. */
export async function enterLab(
  storage: KeyValueStore,
  token: string,
  labId: string,
): Promise<ApiError | null> {
  const response = await apiRequest<{ readonly pin: string; readonly token: string }>(
    'POST',
    `course/labs/${labId}`,
    { token, body: {} },
  );
  if (!response.ok) return response.error;
  await storeSeatToken(storage, response.value.pin, response.value.token);
  navigate({ screen: 'class', pin: response.value.pin });
  return null;
}

/**
 * Moves this tab to each lab that the instructor starts. It outlives the page that calls it, because many
 * trainees are reading a debrief at that point. Any other page, such as an exam, is never interrupted.
 */
export function followCourse(storage: KeyValueStore, coursePin: string, shownPin: string): void {
  if (followed?.pin !== coursePin) {
    followed?.stop();
    const pins = new Set([coursePin]);
    followed = { pin: coursePin, pins, stop: pollCurrentLab(storage, coursePin, pins) };
    void storage.write(LAST_COURSE_KEY, coursePin);
  }
  followed.pins.add(shownPin);
}

function pollCurrentLab(storage: KeyValueStore, coursePin: string, pins: ReadonlySet<string>): () => void {
  let known: string | null | undefined;
  const poll = async () => {
    const token = (await readSeat(storage, coursePin))?.token ?? '';
    const response = await apiRequest<{ readonly lab: string | null }>('GET', 'course/current', { token });
    if (!response.ok) return response.error.code === 'noSeat' ? forgetCourse(storage) : undefined;
    const { lab } = response.value;
    const route = currentRoute();
    const isInCourse = route.screen === 'debrief' || (route.screen === 'class' && pins.has(route.pin ?? ''));
    const shouldMove = known !== undefined && lab !== known && lab !== null && isInCourse;
    if (!shouldMove || (await enterLab(storage, token, lab)) === null) known = lab;
  };
  void poll();
  const timer = setInterval(() => void poll(), FOLLOW_POLL_MS);
  return () => clearInterval(timer);
}

async function forgetCourse(storage: KeyValueStore): Promise<void> {
  followed?.stop();
  followed = null;
  await storage.remove(LAST_COURSE_KEY);
}

/** Removes the trainee's access to a course and its labs from this browser. */
export async function signOutOfCourse(storage: KeyValueStore, coursePin: string, labPins: readonly string[]) {
  await forgetCourse(storage);
  for (const pin of [coursePin, ...labPins]) await deleteStoredSeat(storage, pin);
}
