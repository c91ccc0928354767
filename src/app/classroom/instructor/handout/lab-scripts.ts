import type { HandoutLevel } from '#api';
import type { Command } from '#domain';
import type { CompiledLevel, CompiledScriptStep } from '#levels';
import { getLevelActivity } from '#session';

/** Whether trainees must find a problem themselves, so that a handout must not show the actual state. */
export const isTroubleshootingLab = (level: HandoutLevel): boolean =>
  getLevelActivity(level).hasDiagnosis ||
  level.twists !== undefined ||
  level.course?.skills.includes('diagnosis') === true;

/** The setup steps that every run shares. Variants are excluded, so the result holds for every seed. */
export const listSetupSteps = ({ past }: CompiledLevel): readonly CompiledScriptStep[] => past?.steps ?? [];

/** The shared setup steps, followed by the solution steps that every run needs. */
export const listTargetSteps = (level: CompiledLevel): readonly CompiledScriptStep[] => [
  ...listSetupSteps(level),
  ...level.reference.filter((step) => step.for === undefined),
];

/** Returns the commands of the steps, except those whose target is known only during a run. */
export const listFixedCommands = (steps: readonly CompiledScriptStep[]): readonly Command[] =>
  steps
    .map(({ command }) => command)
    .filter((command) => !/\{(?:hit|survivor)\}/.test(JSON.stringify(command)));
