import {
  type Command,
  findDesignatedEvs,
  findNodeByName,
  listJobStoreNames,
  type MaintenanceResult,
  type StoreName,
  sameName,
  type World,
} from '#domain';
import type { ExpectationCheckResult } from './hardware.ts';
import { omitUndefined } from './properties.ts';
import type { Expectation, ScenarioStep } from './scenario-schema.ts';
import type { StepContext } from './step-context.ts';

type GoExchangeStep = NonNullable<ScenarioStep['goexchange']>;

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

/**
 * Converts software steps to commands. If GOexchange is already installed, `install` replaces the license (GX-43).
 */
export const goExchangeStepHandlers = {
  install(
    { node, software, evs, mailboxes }: NonNullable<ScenarioStep['install']>,
    { world }: StepContext,
  ): readonly Command[] {
    if (software === 'filterDriver')
      return [{ type: 'injectFault', fault: software, target: { kind: 'node', node } }];
    const type =
      findNodeByName(world, node)?.goexchange === undefined ? 'installGoExchange' : 'licenseGoExchange';
    return [{ type, node, ...omitUndefined({ evs, mailboxes }) }];
  },
  uninstall: ({ node, software }: NonNullable<ScenarioStep['uninstall']>): readonly Command[] => [
    software === 'goexchange'
      ? { type: 'uninstallGoExchange', node }
      : { type: 'controlVirusScanner', node, action: 'uninstall' },
  ],
  goexchange(step: GoExchangeStep, { world }: StepContext): readonly Command[] {
    const { node } = step;
    if (step.do === 'createJob') {
      const { job = 'Maintenance', script = 'preventive' } = step;
      return [{ type: 'createMaintenanceJob', node, job, script, only: resolveStore(world, step) }];
    }
    if (step.do === 'stop') return [{ type: 'stopMaintenanceJob', node }];
    const job = step.job ?? findNodeByName(world, node)?.goexchange?.jobs.at(-1)?.name ?? '';
    if (step.do === 'run') return [{ type: 'runMaintenanceJob', node, job }];
    const { clock, every, endsAt } = step;
    return [{ type: 'planMaintenanceJob', node, job, beginsAt: clock, ...omitUndefined({ every, endsAt }) }];
  },
};

const resultLabels: Readonly<Record<MaintenanceResult, Expectation['result']>> = {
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

/**
 * Checks the result of a run in a node's GOexchange history, selected by 1-based number. Defaults to the
 * latest run (GX-39).
 */
export function checkMaintenanceRun(
  world: World,
  { goexchange, result }: Expectation,
): ExpectationCheckResult {
  const { node = '', run: number = 0 } = goexchange ?? {};
  const run = findNodeByName(world, node)?.goexchange?.runs.at(number - 1);
  if (run === undefined) return `the run was not found in the GOexchange history on ${node}`;
  const label = resultLabels[run.result];
  return result === undefined || result === label
    ? null
    : `the result of the run on ${node} is ${label} (${run.result})`;
}
