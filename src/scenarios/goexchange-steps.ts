import {
  type Command,
  designatedServer,
  type MaintenanceResult,
  nodeNamed,
  type StoreName,
  sameName,
  storesOfJob,
  type World,
} from '#domain';
import type { Mismatch } from './hardware.ts';
import { said } from './properties.ts';
import type { Expectation, Step } from './scenario-schema.ts';
import type { Scene } from './scene.ts';

type Deed = NonNullable<Step['goexchange']>;

/** Returns the first store on the designated EVS that matches the step. */
function storeMeant(
  world: World,
  { node, storageGroup, store }: Extract<Deed, { do: 'createJob' }>,
): StoreName {
  const computer = nodeNamed(world, node);
  const all = storesOfJob(computer && designatedServer(world, computer), { script: 'preventive' });
  const fits = (one: StoreName) =>
    sameName(one.storageGroup, storageGroup ?? one.storageGroup) && sameName(one.store, store ?? one.store);
  return all.find(fits) ?? { storageGroup: storageGroup ?? '', store: store ?? '' };
}

/**
 * Converts GOexchange steps to commands. If it is already installed, `install` replaces the license (GX-43).
 */
export const goExchangeDeeds = {
  install({ node, evs, mailboxes }: NonNullable<Step['install']>, { world }: Scene): readonly Command[] {
    const type = nodeNamed(world, node)?.goexchange === undefined ? 'installGoExchange' : 'licenseGoExchange';
    return [{ type, node, ...said({ evs, mailboxes }) }];
  },
  uninstall: ({ node }: NonNullable<Step['uninstall']>): readonly Command[] => [
    { type: 'uninstallGoExchange', node },
  ],
  goexchange(deed: Deed, { world }: Scene): readonly Command[] {
    const { node } = deed;
    if (deed.do === 'createJob') {
      const { job = 'Maintenance', script = 'preventive' } = deed;
      return [{ type: 'createMaintenanceJob', node, job, script, only: storeMeant(world, deed) }];
    }
    if (deed.do === 'stop') return [{ type: 'stopMaintenanceJob', node }];
    const job = deed.job ?? nodeNamed(world, node)?.goexchange?.jobs.at(-1)?.name ?? '';
    if (deed.do === 'run') return [{ type: 'runMaintenanceJob', node, job }];
    const { clock, every, endsAt } = deed;
    return [{ type: 'planMaintenanceJob', node, job, beginsAt: clock, ...said({ every, endsAt }) }];
  },
};

const resultWords: Readonly<Record<MaintenanceResult, Expectation['result']>> = {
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
 * Checks a run in a node's GOexchange history, selected by 1-based number. Defaults to the latest run
 * (GX-39).
 */
export function lookAtMaintenance(world: World, { goexchange, result }: Expectation): Mismatch {
  const { node = '', run: number = 0 } = goexchange ?? {};
  const run = nodeNamed(world, node)?.goexchange?.runs.at(number - 1);
  if (run === undefined) return `the run was not found in the GOexchange history on ${node}`;
  const word = resultWords[run.result];
  return result === undefined || result === word
    ? null
    : `the result of the run on ${node} is ${word} (${run.result})`;
}
