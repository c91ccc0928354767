import { expect, it, onTestFinished, vi } from 'vitest';
import { createInMemoryStore } from '../../../src/app/platform/store/key-value-store.ts';

const COURSE_PIN = '111111';
const LAB_PIN = '222222';

/** Opens `hash` in a tab that follows a course, lets the instructor start a lab, and returns the new hash. */
async function startLabWhileAt(hash: string): Promise<string> {
  const location = { hash };
  let current: { readonly id: string; readonly since: number } | null = null;
  vi.stubGlobal('location', location);
  vi.stubGlobal('fetch', async (path: string) =>
    Response.json(path.endsWith('/current') ? { current } : { pin: LAB_PIN, token: 'seat' }),
  );
  // The router reads `location` when it is imported.
  const { followCourse, forgetCourse } = await import('../../../src/app/classroom/trainee/course-access.ts');
  const storage = createInMemoryStore();
  vi.useFakeTimers();
  onTestFinished(async () => {
    await forgetCourse(storage);
    vi.useRealTimers();
    vi.unstubAllGlobals();
  });
  followCourse(storage, COURSE_PIN, COURSE_PIN);
  await vi.advanceTimersToNextTimerAsync();
  current = { id: 'lab', since: 1 };
  await vi.advanceTimersToNextTimerAsync();
  return location.hash;
}

it('moves a trainee from the course page to the lab that the instructor starts', async () => {
  expect(await startLabWhileAt(`#/class/${COURSE_PIN}`)).toBe(`#/class/${LAB_PIN}`);
});

it('leaves a trainee in the debrief of a solo run', async () => {
  expect(await startLabWhileAt('#/debrief/01-first-cluster')).toBe('#/debrief/01-first-cluster');
});
