import { deskRoutes, labRoutes } from '#api';
import { type ChangeImpact, WAITING_EXTENSION_MS } from '#classroom';
import { t } from '#i18n';
import type { ApiError } from '../../../platform/api/api-request.ts';
import type { InstructorApi } from '../data/instructor-api.ts';
import { withRandomCommandId } from '../data/instructor-commands.ts';

/** Lists the trainees whose run an extension would let finish, once for each lab. */
export const listWaitingRuns = ({ trainees }: ChangeImpact) =>
  trainees.flatMap(({ id, interruptions }) =>
    interruptions.flatMap(({ activity, extension }) => (extension ? { id, activity, ...extension } : [])),
  );

/** Grants the extensions that a preview proposes, and tells the trainees what to do. Returns the first error. */
export async function extendWaitingRuns(api: InstructorApi, impact: ChangeImpact): Promise<ApiError | null> {
  const runs = listWaitingRuns(impact);
  for (const { id, activity, adjustment } of runs) {
    const body = { ...adjustment, reason: adjustment.reason ?? t('class:closing.reason') };
    const response = await api(deskRoutes.adjust({ id, activity, body }));
    if (!response.ok) return response.error;
  }
  const say = t('class:closing.message', { minutes: WAITING_EXTENSION_MS / 60_000 });
  for (const id of new Set(runs.map(({ activity }) => activity))) {
    // The members of a team share a seat.
    const to = [...new Set(runs.flatMap(({ activity, seat }) => (activity === id ? seat : [])))];
    const body = withRandomCommandId({ to, at: null, say });
    const response = await api(labRoutes.sendCommand({ id, body }));
    if (!response.ok) return response.error;
  }
  return null;
}
