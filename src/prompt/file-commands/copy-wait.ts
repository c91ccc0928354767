import { type Command, type JobOf, validateCommand, type World } from '#domain';
import { listJobsByKind } from '#domain/selectors';
import { measureProgress, progressScale } from '../progress.ts';
import type { ProgramResponse, PromptOutputItem } from '../prompt-types.ts';

/**
 * Makes the prompt wait for the commands of a file operation that take time. Ctrl+C stops them.
 *
 * @param describeInterruption returns the output of an operation that ended before `missing` files had arrived.
 */
export function withCopyWait(
  before: World,
  response: ProgramResponse,
  describeInterruption: (missing: number) => readonly PromptOutputItem[],
  exitCode = 1,
): ProgramResponse {
  const { commands = [], outcome } = response;
  const takesTime = (command: Command) => {
    const result = validateCommand(before, command);
    return result.ok && (result.simSeconds ?? 0) > 0;
  };
  const slow = commands.find(takesTime);
  if (slow === undefined || !('node' in slow) || slow.node === undefined || outcome === undefined)
    return response;
  const listJobs = (world: World): readonly JobOf<'copyFiles'>[] =>
    listJobsByKind(world, 'copyFiles').filter(
      ({ id, startedAt }) => startedAt === before.now && before.entities.job[id] === undefined,
    );
  return {
    ...response,
    opening: [progressScale],
    waitFor: {
      timeoutMs: null,
      done: (world) => listJobs(world).every(({ state }) => state !== 'running'),
      progress(world) {
        const endsAt = Math.max(before.now + 1, ...listJobs(world).map((job) => job.endsAt));
        return measureProgress({ startedAt: before.now, endsAt }, world.now);
      },
      cancel: { type: 'stopFileCopy', node: slow.node, startedAt: before.now },
    },
    outcome(results, world) {
      const result = outcome(results, world);
      const missing = listJobs(world).reduce(
        (sum, { payload }) => sum + payload.files - payload.transferred,
        0,
      );
      if (missing === 0 || results.some(({ ok }) => !ok)) return result;
      return { ...result, output: describeInterruption(missing), exitCode };
    },
  };
}
