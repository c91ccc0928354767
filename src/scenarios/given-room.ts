import type { Command } from '#domain';
import type { Result } from '#kernel';
import { bareStage } from '#session';
import { buildGiven, type Lab } from './build-given.ts';
import { stepsIn } from './run-case.ts';
import type { Given, Step } from './scenario-schema.ts';
import { commandsOf } from './step-commands.ts';

/** A simulator state that the user can explore, described in test scenario syntax. */
export interface GivenRoom {
  readonly given: Given;
  /** The steps that follow the initial state, in order. */
  readonly steps: readonly Step[];
  /** Optional action sequences, by name. */
  readonly deeds: Readonly<Record<string, readonly Step[]>>;
  /** The verification steps. The lab also includes any hardware that they need. */
  readonly checks: readonly Step[];
}

/** Builds the initial state, including the hardware for all steps, actions and checks. */
export function openRoom({ given, steps, deeds, checks }: GivenRoom): Result<Lab, string> {
  return buildGiven({ given, steps: [...steps, ...Object.values(deeds).flat(), ...checks] });
}

/** Returns the commands that each step would submit. Runs the steps on a copy, leaving the lab unchanged. */
export function foresee(lab: Lab, steps: readonly Step[]): readonly (readonly Command[])[] {
  const aside = { ...lab, stage: bareStage(lab.stage.world()) };
  const take = stepsIn(aside);
  return steps.map((step) => {
    const commands = commandsOf(step, aside.stage.world(), lab.plan);
    take(step);
    return commands;
  });
}
