import { incidentStatuses, type StatusQuestion, type StatusUpdate, type World } from '#domain';
import { countAllAffectedUsers } from '#domain/selectors';

/** A question that a status update can answer. `to` identifies the ticket or call in the run's log. */
export interface StatusRequest {
  readonly to: string;
  readonly question: StatusQuestion;
}

/** Lists the status updates that answer a message. */
export const listAnswers = (
  updates: readonly StatusUpdate[],
  { request, at }: { readonly request?: StatusRequest | undefined; readonly at: number },
): readonly StatusUpdate[] => updates.filter((one) => one.to === request?.to && one.at >= at);

type Status = StatusUpdate['status'];

/** Whether the status answers one of the manager's questions. */
export const isAnswerToManager = (
  status: Status,
): status is Exclude<Status, (typeof incidentStatuses)[number]> =>
  !incidentStatuses.some((one) => one === status);

/** Whether the status announces a fix although users are still affected. */
export const isPrematureStatus = (world: World, status: Status): boolean =>
  (status === 'monitoring' || status === 'resolved') && countAllAffectedUsers(world) > 0;
