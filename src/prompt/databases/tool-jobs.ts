import { type Command, type JobOf, validateCommand, type World } from '#domain';
import { getToolProgram, listJobsByKind } from '#domain/selectors';
import { measureProgress, progressDots, progressScale } from '../progress.ts';
import type { ProgramResponse, PromptOutputAndExitCode, PromptOutputItem } from '../prompt-types.ts';
import { blankLine } from '../responses.ts';
import { jetFailure, jetRejection } from './jet-errors.ts';
import { databaseLine } from './messages.ts';

export type ToolCommand = Extract<Command, { type: 'runDatabaseTool' }>;
export type ToolJob = JobOf<'databaseTool'>;

/** Describes the result of a job that ran to its end. `errors` is the number of errors that it found. */
export type ToolReport = (errors: number, world: World, job: ToolJob) => PromptOutputAndExitCode;

/** The exit code of an operation that is still in progress. */
const IO_PENDING = 997;

/** The results of the jobs that ended early, by the reason in their `job.failed` event. */
const interruptions: Readonly<Record<string, () => PromptOutputAndExitCode>> = {
  cancelled: () => jetFailure('TermInProgress', databaseLine('tool.stopped')),
  computerStopped: () => jetFailure('TermInProgress', databaseLine('tool.stopped')),
  diskNotFound: () => jetFailure('DiskIO', databaseLine('tool.diskLost')),
  storeStopped: () => jetFailure('TermInProgress', databaseLine('tool.storeStopped')),
};

function reportJob(world: World, job: ToolJob, report: ToolReport): PromptOutputAndExitCode {
  if (job.state === 'running') return { output: [], exitCode: IO_PENDING };
  const events = world.events.filter(({ data }) => 'job' in data && data.job === job.id);
  const failure = events.find((event) => event.type === 'job.failed');
  const errors =
    events.find((event) => event.type === 'database.toolFinished' || event.type === 'database.copyProcessed')
      ?.data.errors ?? 0;
  const result = interruptions[failure?.data.reason ?? '']?.() ?? report(errors, world, job);
  const { percent } = measureProgress(job, failure?.at ?? job.endsAt);
  return { ...result, output: [progressDots(percent), blankLine, ...result.output] };
}

/** Starts a database tool, shows its progress and reports its result. Ctrl+C stops the tool (F2-9). */
export function toolResponse(
  before: World,
  command: ToolCommand,
  heading: readonly PromptOutputItem[],
  report: ToolReport,
): ProgramResponse {
  const earlier = new Set(listJobsByKind(before, 'databaseTool').map(({ id }) => id));
  const findJob = (world: World) => listJobsByKind(world, 'databaseTool').find(({ id }) => !earlier.has(id));
  const scale = [blankLine, databaseLine('tool.progress'), progressScale];
  return {
    commands: [command],
    opening: validateCommand(before, command).ok ? [...heading, ...scale] : [...heading, blankLine],
    waitFor: {
      timeoutMs: null,
      done: (world) => findJob(world)?.state !== 'running',
      progress: (world) => {
        const job = findJob(world);
        return job === undefined ? { percent: 0, remainingMinutes: 0 } : measureProgress(job, world.now);
      },
      cancel: { type: 'stopDatabaseTool', node: command.node, program: getToolProgram(command.tool) },
    },
    outcome: ([result], world) => {
      if (result?.ok === false && result.reason === 'file.noSpace')
        return jetFailure(
          'DiskFull',
          databaseLine('eseutil.noTemporarySpace', { neededMb: result.params.neededMb ?? 0 }),
        );
      if (result?.ok === false) return jetRejection(result);
      const job = findJob(world);
      return job === undefined ? { output: [], exitCode: IO_PENDING } : reportJob(world, job, report);
    },
  };
}
