import type { CommandOf, World } from '#domain';
import { failureStatus, findNodeByName, listJobsByKind } from '#domain/selectors';
import { windowsErrorCodes } from '../errors.ts';
import { measureProgress } from '../progress.ts';
import type { ProgramContext, ProgramResponse } from '../prompt-types.ts';
import { warningLines } from '../responses.ts';
import { wouldFail } from '../submit.ts';
import type { Change, Operation } from './cmdlet-spec.ts';
import { MAX_DURATION_MS } from './max-duration.ts';
import { createError, formatWarning, ScriptError, toRejectionError } from './messages.ts';

const witnessFailures = ['witnessUnreachable', 'witnessAccessDenied', 'witnessKeyInvalid'] as const;

/** Explains the latest failure in a group since the cmdlet started, preferably of the given resource. */
export function findResourceFailure(
  { world: before, reader }: ProgramContext,
  world: World,
  group: string,
  resource?: string,
): ScriptError | null {
  const failures = world.events
    .filter((event) => event.type === 'resource.failed')
    .filter(({ at, data }) => at >= before.now && data.group === group);
  const failure = failures.findLast(({ data }) => data.resource === resource) ?? failures.at(-1);
  if (failure === undefined) return null;
  const { resource: name, node, reason } = failure.data;
  const code = windowsErrorCodes.find((known) => known === failureStatus(reason)) ?? 5038;
  const witnessFailure = witnessFailures.find((known) => known === reason);
  const text = reader.text(
    witnessFailure === undefined ? `error.e${code}` : `reasons:resourceFailure.${witnessFailure}`,
    {},
  );
  return createError('resourceFailed', { name, node, code, text }, code);
}

type JobCommand = CommandOf<'validateCluster' | 'createFailoverCluster' | 'installUpdate' | 'addNode'>;

/** Finds the job that a command started on a node, even if others have been started since. */
export function findStartedJob<K extends JobCommand['type']>(
  before: World,
  world: World,
  kind: K,
  node: string,
) {
  return listJobsByKind(world, kind).find(
    (job) => job.node === findNodeByName(world, node)?.id && before.entities.job[job.id] === undefined,
  );
}

export function createJobOperation(before: World, command: JobCommand, node: string): Required<Operation> {
  const findJob = (world: World) => findStartedJob(before, world, command.type, node);
  return {
    command,
    isDone: (world) => (findJob(world)?.state ?? 'running') !== 'running',
    progress(world) {
      const job = findJob(world);
      return job === undefined ? { percent: 0, remainingMinutes: 0 } : measureProgress(job, world.now);
    },
    findFailure: (world) => (findJob(world)?.state === 'failed' ? createError('jobFailed') : null),
  };
}

/** Runs each operation only after the one before it has succeeded. */
export const runInOrder = ([first, ...rest]: readonly Operation[]): Change => ({
  operations: first === undefined ? [] : [first],
  ...(rest.length > 0 && { next: () => runInOrder(rest) }),
});

/** An operation that outlasts the time in `-Wait` has not failed. The cmdlet returns its current state. */
function findOperationFailure(
  world: World,
  { isDone, findFailure }: Operation,
  waitMs?: number,
): ScriptError | null {
  if (isDone?.(world) !== false) return findFailure?.(world) ?? null;
  return waitMs === undefined ? createError('stillRunning', {}, 1460) : null;
}

/**
 * Submits a change's commands, and prints its warnings. Commands that will be rejected come last, so that they
 * do not hold back the others. They are still submitted, because the engine records unsafe attempts.
 */
export function toChangeResponse(
  { world: before, reader }: ProgramContext,
  change: Change,
  isAwaited: boolean,
  waitMs?: number,
): { readonly response: ProgramResponse; readonly listErrors: () => readonly ScriptError[] } {
  let errors: readonly ScriptError[] = [];
  const operations = change.operations.flatMap((operation) =>
    operation instanceof ScriptError ? [] : operation,
  );
  const requested = operations.flatMap(({ command }) => command ?? []);
  const rejected = requested.filter((command) => wouldFail(before, command));
  const progress = operations[0]?.progress;
  const done = (world: World) => operations.every(({ isDone }) => isDone?.(world) ?? true);
  const response: ProgramResponse = {
    commands: [...requested.filter((command) => !rejected.includes(command)), ...rejected],
    isSequence: true,
    waitFor:
      waitMs === 0
        ? null
        : { timeoutMs: Math.min(waitMs ?? Infinity, MAX_DURATION_MS), done, ...(progress && { progress }) },
    outcome(results, world) {
      // The end of a run stops the clock, so an operation that is still in progress has not failed.
      const isCutShort = world.goal.outcome !== 'running' && !done(world);
      const hasWaited = isAwaited && !isCutShort && results.every(({ ok }) => ok);
      errors = [
        ...change.operations.filter((operation) => operation instanceof ScriptError),
        ...results.flatMap((result) => (result.ok ? [] : toRejectionError(result))),
        ...(hasWaited ? operations : []).flatMap(
          (operation) => findOperationFailure(world, operation, waitMs) ?? [],
        ),
      ];
      const warnings = [
        ...results.flatMap(warningLines),
        ...(hasWaited ? (change.listWarnings?.(world) ?? []) : []),
      ];
      return {
        output: warnings.map((warning) => formatWarning(reader, warning)),
        exitCode: errors[0]?.exitCode ?? 0,
      };
    },
  };
  return { response, listErrors: () => errors };
}
