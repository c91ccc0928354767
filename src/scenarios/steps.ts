import type { z } from 'zod';
import { type Command, type CommandResult, isRedundantRequest, type World } from '#domain';
import { type StepBehavior, toShape } from './definitions.ts';
import type { LabInventory } from './lab-setup.ts';
import { backupSteps } from './subjects/backups.ts';
import { balancingSteps } from './subjects/balancing.ts';
import { clusterSteps } from './subjects/cluster.ts';
import { computerSteps } from './subjects/computers.ts';
import { databaseSteps } from './subjects/databases.ts';
import { directorySteps } from './subjects/directory.ts';
import { exchangeSteps } from './subjects/exchange.ts';
import { faultSteps } from './subjects/faults.ts';
import { goExchangeSteps } from './subjects/goexchange.ts';
import { groupSteps } from './subjects/groups.ts';
import { hardwareSteps } from './subjects/hardware.ts';
import { softwareSteps } from './subjects/software.ts';
import { systemManagerSteps } from './subjects/system-manager.ts';
import { volumeSteps } from './subjects/volumes.ts';
import type { Validator } from './validator.ts';

const steps = {
  ...hardwareSteps,
  ...computerSteps,
  ...volumeSteps,
  ...directorySteps,
  ...balancingSteps,
  ...clusterSteps,
  ...groupSteps,
  ...exchangeSteps,
  ...systemManagerSteps,
  ...databaseSteps,
  ...backupSteps,
  ...softwareSteps,
  ...goExchangeSteps,
  ...faultSteps,
};

/** The schemas of the steps that submit commands. */
export const commandStepShape = toShape(steps);

type StepKey = keyof typeof steps;
type StepValues = { [K in StepKey]: z.output<(typeof steps)[K]['schema']> };
type CommandStep = { readonly [K in StepKey]?: StepValues[K] | undefined };

const behaviors: { readonly [K in StepKey]: StepBehavior<StepValues[K]> } = steps;

const isStepKey = (key: string): key is StepKey => Object.hasOwn(steps, key);

/** Calls `visit` with a step's behavior and value. Returns undefined if the step does not submit commands. */
function withBehavior<R>(
  step: CommandStep,
  visit: <V>(behavior: StepBehavior<V>, value: V, key: StepKey) => R,
): R | undefined {
  const visitKey = <K extends StepKey>(key: K, value: StepValues[K] | undefined) =>
    value === undefined ? undefined : visit<StepValues[K]>(behaviors[key], value, key);
  const key = Object.keys(step).find(isStepKey);
  return key === undefined ? undefined : visitKey(key, step[key]);
}

/** Converts a step to commands, which are submitted in order without advancing time. */
export function stepToCommands(step: CommandStep, world: World, plan: LabInventory): readonly Command[] {
  return withBehavior(step, ({ toCommands }, value) => toCommands(value, { world, plan })) ?? [];
}

/** Whether the rejection of one of a step's commands only means that there is nothing to do. */
export function isAlreadyDone(step: CommandStep, result: CommandResult): boolean {
  if (result.ok) return false;
  if (isRedundantRequest(result)) return true;
  return withBehavior(step, (behavior) => behavior.isAlreadyDone?.(result.reason)) ?? false;
}

/** Describes a name in a rejected step that matches nothing in the world, or returns null. */
export function findUnknownStepName(step: CommandStep, world: World): string | null {
  return withBehavior(step, ({ findUnknownName }, value) => findUnknownName?.(value, world)) ?? null;
}

export function validateCommandStep(step: CommandStep, validator: Validator): void {
  withBehavior(step, ({ validate }, value, key) => validate?.(value, validator.at(key)));
}
