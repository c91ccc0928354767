import { failureStatus, statusByFailureReason } from '../../src/domain/records/failure-status.ts';

/** Event data that reaches every branch of the status functions in the catalogs. */
const samples = [...Object.keys(statusByFailureReason), 'other'].flatMap((reason) =>
  ['logOnAsService', 'administrator', 'other'].flatMap((rights) => [
    { reason, problem: reason, rights, state: 'locked', missing: true },
    { reason, problem: reason, rights, causeStatus: failureStatus(reason) },
    { reason, problem: reason, rights, causeStatus: 5086 },
  ]),
);

interface Definition {
  readonly status?: number | ((data: never) => number | undefined) | undefined;
}

/** Lists the status codes that an entry of the event catalog or the cluster.log catalog can report. */
export const listStatuses = ({ status }: Definition): readonly number[] =>
  typeof status === 'function'
    ? [...new Set(samples.flatMap((data) => status(data as never) ?? []))]
    : [status ?? []].flat();
