import type { World } from '#domain';
import { rows } from '#domain/selectors';
import { hours, minutes } from '#kernel';
import { isFailureExitCode, untranslatedFormatter } from '#prompt';
import { simulateUntil } from '#session';
import { timeSpanToMs } from './fields.ts';
import { LabBuildError, LabBuilder, type ScenarioLab } from './lab-builder.ts';
import type { ScenarioStep } from './scenario-schema.ts';
import { ScenarioShell } from './scenario-shell.ts';
import { stepToCommands } from './steps.ts';

/** The longest that one `longAgo` step can take. */
const MAX_STEP_MS = hours(7 * 24);

const isIdle = (world: World): boolean => rows(world, 'job').every(({ state }) => state !== 'running');

/** A node or group that is still changing its state after this long is assumed to be failing repeatedly. */
const MAX_SETTLE_MS = minutes(30);

const isSettled = ({ queue }: World): boolean =>
  !queue.some(({ to }) => /^(computer|clussvc|group|resource):/.test(to));

/**
 * Runs the `longAgo` steps in order. The work that a step starts, such as a backup or a restart, finishes
 * before the next step. By the end, Group Policy has been applied and a nightly backup has run.
 */
export function runLongAgoSteps(lab: ScenarioLab, steps: readonly ScenarioStep[]): void {
  const { stage, plan } = lab;
  const builder = new LabBuilder(stage, plan);
  const shell = new ScenarioShell(() => untranslatedFormatter);
  const advance = (untilMs: number, done: () => boolean) => simulateUntil(stage, untilMs, done);
  const finishWork = () => {
    advance(builder.world.now + MAX_STEP_MS, () => isIdle(builder.world));
    advance(builder.world.now + MAX_SETTLE_MS, () => isSettled(builder.world));
  };
  for (const step of steps) {
    if (step.wait !== undefined) advance(builder.world.now + timeSpanToMs(step.wait), () => false);
    else if (step.run === undefined)
      for (const command of stepToCommands(step, builder.world, plan)) builder.submitWhenAllowed(command);
    else {
      const { exitCode } = shell.run(lab, step.run, advance);
      if (isFailureExitCode(exitCode))
        throw new LabBuildError(`a longAgo command line failed with error ${exitCode}`);
    }
    finishWork();
  }
  advance(builder.world.now + hours(24), () => builder.world.queue.every(({ to }) => to !== 'policy'));
  if (rows(builder.world, 'evs').every(({ backupSchedules = [] }) => backupSchedules.length === 0)) return;
  advance(builder.world.now + hours(24), () => false);
}
