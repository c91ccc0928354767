import { z } from 'zod';
import type { Command, MaintenanceResult, StoreName, World } from '#domain';
import {
  findDesignatedEvs,
  findNodeByName,
  listJobStoreNames,
  maintenanceScriptIds,
  repeatIntervals,
  sameName,
} from '#domain/selectors';
import { defineExpectation, defineStep } from '../definitions.ts';
import { clockSchema, nameSchema } from '../fields.ts';
import { omitUndefined } from '../properties.ts';
import { fieldsReferTo } from '../validator.ts';

const jobFields = { node: nameSchema, job: nameSchema.optional() };

const goExchangeStepSchema = z.discriminatedUnion('do', [
  z.strictObject({
    do: z.literal('createJob'),
    ...jobFields,
    script: z.enum(maintenanceScriptIds).optional(),
    storageGroup: nameSchema.optional(),
    store: nameSchema.optional(),
  }),
  z.strictObject({
    do: z.literal('plan'),
    ...jobFields,
    clock: clockSchema,
    every: z.enum(repeatIntervals).optional(),
    endsAt: clockSchema.optional(),
  }),
  z.strictObject({ do: z.literal('run'), ...jobFields }),
  z.strictObject({ do: z.literal('stop'), ...jobFields }),
]);

type GoExchangeStep = z.output<typeof goExchangeStepSchema>;

/** Returns the first store on the designated EVS that matches the step. */
function resolveStore(
  world: World,
  { node, storageGroup, store }: Extract<GoExchangeStep, { do: 'createJob' }>,
): StoreName {
  const computer = findNodeByName(world, node);
  const all = listJobStoreNames(computer && findDesignatedEvs(world, computer), { script: 'preventive' });
  const matches = (one: StoreName) =>
    sameName(one.storageGroup, storageGroup ?? one.storageGroup) && sameName(one.store, store ?? one.store);
  return all.find(matches) ?? { storageGroup: storageGroup ?? '', store: store ?? '' };
}

function goExchangeCommand(step: GoExchangeStep, world: World): Command {
  const { node } = step;
  if (step.do === 'createJob') {
    const { job = 'Maintenance', script = 'preventive' } = step;
    return { type: 'createMaintenanceJob', node, job, script, only: resolveStore(world, step) };
  }
  if (step.do === 'stop') return { type: 'stopMaintenanceJob', node };
  const job = step.job ?? findNodeByName(world, node)?.goexchange?.jobs.at(-1)?.name ?? '';
  if (step.do === 'run') return { type: 'runMaintenanceJob', node, job };
  const { clock, every, endsAt } = step;
  return { type: 'planMaintenanceJob', node, job, beginsAt: clock, ...omitUndefined({ every, endsAt }) };
}

export const goExchangeSteps = {
  /**
   * Creates, schedules (`plan`), runs or stops a job. A new job is named Maintenance and runs the
   * `preventive` script on the first store by default. Other actions default to the newest job. A job starts
   * at `clock`, is canceled at `endsAt`, and runs once unless you specify `every`.
   */
  goexchange: defineStep(goExchangeStepSchema, (step, { world }) => [goExchangeCommand(step, world)], {
    validate: fieldsReferTo('node'),
    isAlreadyDone: (reason) => reason === 'goexchange.idle',
  }),
};

const resultSchema = z.enum(['Running', 'Completed', 'EvsNotHere', 'NoRoom', 'NoLicence', 'BrokenOff']);

const resultLabels: Readonly<Record<MaintenanceResult, z.output<typeof resultSchema>>> = {
  running: 'Running',
  completed: 'Completed',
  evsNotHere: 'EvsNotHere',
  noRoom: 'NoRoom',
  noLicence: 'NoLicence',
  tooManyMailboxes: 'NoLicence',
  runsUsedUp: 'NoLicence',
  storeGone: 'BrokenOff',
  storeBusy: 'BrokenOff',
  noMta: 'BrokenOff',
  stopped: 'BrokenOff',
  timeLimit: 'BrokenOff',
  nodeLost: 'BrokenOff',
  diskLost: 'BrokenOff',
};

export const goExchangeExpectations = {
  /** A run in a node's GOexchange history, selected by 1-based number. Defaults to the latest run (GX-39). */
  goexchange: defineExpectation({
    schema: z.strictObject({ node: nameSchema, run: z.number().int().min(1).optional() }),
    properties: { result: resultSchema },
    validate: fieldsReferTo('node'),
    check(world, { node, run: number = 0 }, { result }) {
      const run = findNodeByName(world, node)?.goexchange?.runs.at(number - 1);
      if (run === undefined) return `the run was not found in the GOexchange history on ${node}`;
      const label = resultLabels[run.result];
      return result === undefined || result === label
        ? null
        : `the result of the run on ${node} is ${label} (${run.result})`;
    },
  }),
};
