import { courseRoutes } from '#api';
import type { Poll } from '#classroom';
import type { InstructorApi } from '../data/instructor-api.ts';

const RENEW_MS = 5000;

/** Requests are sent one at a time, so that closing a poll cannot overtake opening the next one. */
let queue: Promise<unknown> = Promise.resolve();

/**
 * Keeps a poll open until the returned function is called. If `poll` is null, it closes any open poll instead,
 * and retries until the server confirms that.
 */
export function holdPoll(api: InstructorApi, courseId: string, poll: Poll | null): () => void {
  const close = () => api(courseRoutes.closePoll({ id: courseId }));
  let isActive = true;
  const send = async () => {
    if (!isActive) return;
    const response = await (poll === null
      ? close()
      : api(courseRoutes.openPoll({ id: courseId, body: poll })));
    if (poll !== null || !response.ok) setTimeout(enqueue, RENEW_MS);
  };
  const enqueue = () => {
    queue = queue.then(send);
  };
  enqueue();
  return () => {
    isActive = false;
    if (poll !== null) queue = queue.then(close);
  };
}
