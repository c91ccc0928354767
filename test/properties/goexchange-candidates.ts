import {
  type Command,
  designatedServer,
  maintenanceScripts,
  repetitions,
  rows,
  storesOfJob,
  type World,
} from '#domain';
import { one } from './one-of.ts';

type Make = (world: World, pick: number) => readonly Command[];

const nodes = (world: World) => rows(world, 'node').map(({ name }) => ({ node: name }));

/** Returns the jobs on each node, plus a nonexistent job. */
const jobs = (world: World) =>
  rows(world, 'node').flatMap(({ name: node, goexchange }) =>
    [...(goexchange?.jobs ?? []), { name: 'No such job' }].map(({ name: job }) => ({ node, job })),
  );

const licensings = (world: World, pick: number) =>
  nodes(world).flatMap((at) => [
    at,
    ...rows(world, 'evs').map(({ name }) => ({ ...at, evs: name, mailboxes: one([1, 5_000, 5_000], pick) })),
  ]);

const clockIn = ({ startsAtMs, now }: World, minutes: number): string =>
  new Date(startsAtMs + now + minutes * 60_000).toISOString().slice(11, 16);

/**
 * Generates GOexchange commands, including installation. Schedules start soon enough to trigger during a run.
 */
export const goExchangeMakers = {
  installGoExchange: (world, pick) =>
    licensings(world, pick).map((at) => ({ type: 'installGoExchange', ...at })),
  licenseGoExchange: (world, pick) =>
    licensings(world, pick).map((at) => ({ type: 'licenseGoExchange', ...at })),
  uninstallGoExchange: (world) => nodes(world).map((at) => ({ type: 'uninstallGoExchange', ...at })),
  revokeGoExchangeLicence: (world) => nodes(world).map((at) => ({ type: 'revokeGoExchangeLicence', ...at })),
  stopMaintenanceJob: (world) => nodes(world).map((at) => ({ type: 'stopMaintenanceJob', ...at })),
  deleteMaintenanceJob: (world) => jobs(world).map((at) => ({ type: 'deleteMaintenanceJob', ...at })),
  unplanMaintenanceJob: (world) => jobs(world).map((at) => ({ type: 'unplanMaintenanceJob', ...at })),
  runMaintenanceJob: (world) => jobs(world).map((at) => ({ type: 'runMaintenanceJob', ...at })),
  createMaintenanceJob: (world, pick) =>
    rows(world, 'node').map((node) => {
      const script = one(maintenanceScripts, pick);
      const stores = storesOfJob(designatedServer(world, node), { script }).map((only) => ({ only }));
      return {
        type: 'createMaintenanceJob',
        node: node.name,
        job: `Job ${pick % 5}`,
        script,
        ...one([{}, ...stores], pick),
      };
    }),
  planMaintenanceJob: (world, pick) =>
    jobs(world).map((at) => ({
      type: 'planMaintenanceJob',
      ...at,
      beginsAt: clockIn(world, 1 + (pick % 17)),
      ...one(
        [{}, { every: one(repetitions, pick) }, { endsAt: clockIn(world, 20) }, { endsAt: 'soon' }],
        pick,
      ),
    })),
} satisfies Record<string, Make>;
