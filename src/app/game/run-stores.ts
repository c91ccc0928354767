// The values that are saved with a run, but are not part of its log.
import { memoizeByIdentity } from '#domain/selectors';
import type { Session } from '#session';
import { createStore } from '../platform/store/external-store.ts';
import type { Effort, PinnedOutput } from '../platform/store/runs.ts';

/** Returns the store that holds the text of a run's pinned command output. */
export const getPinnedOutputStore = memoizeByIdentity((_: Session) => createStore<PinnedOutput>({}));

/** Returns the store that holds the effort of a run on the trainee's own. It holds null for any other run. */
export const getEffortStore = memoizeByIdentity((_: Session) => createStore<Effort | null>(null));
