import type { Command, World } from '#domain';
import {
  findDesignatedEvs,
  listJobStoreNames,
  maintenanceScriptIds,
  repeatIntervals,
  rows,
} from '#domain/selectors';
import { pickFrom } from './pick-from.ts';

type CommandGenerator = (world: World, pick: number) => readonly Command[];

const nodes = (world: World) => rows(world, 'node').map(({ name }) => ({ node: name }));

/** Returns the jobs on each node, plus a nonexistent job. */
const jobs = (world: World) =>
  rows(world, 'node').flatMap(({ name: node, goexchange }) =>
    [...(goexchange?.jobs ?? []), { name: 'No such job' }].map(({ name: job }) => ({ node, job })),
  );

const licenseOptions = (world: World, pick: number) =>
  nodes(world).flatMap((at) => [
    at,
    ...rows(world, 'evs').map(({ name }) => ({
      ...at,
      evs: name,
      mailboxes: pickFrom([1, 5_000, 5_000], pick),
    })),
  ]);

const timeOfDayAfter = ({ startsAtMs, now }: World, minutes: number): string =>
  new Date(startsAtMs + now + minutes * 60_000).toISOString().slice(11, 16);

/**
 * Generates GOexchange commands, including installation. Schedules start soon enough to trigger during a run.
 */
export const goExchangeCommandGenerators = {
  installGoExchange: (world, pick) =>
    licenseOptions(world, pick).map((at) => ({ type: 'installGoExchange', ...at })),
  licenseGoExchange: (world, pick) =>
    licenseOptions(world, pick).map((at) => ({ type: 'licenseGoExchange', ...at })),
  uninstallGoExchange: (world) => nodes(world).map((at) => ({ type: 'uninstallGoExchange', ...at })),
  revokeGoExchangeLicence: (world) => nodes(world).map((at) => ({ type: 'revokeGoExchangeLicence', ...at })),
  stopMaintenanceJob: (world) => nodes(world).map((at) => ({ type: 'stopMaintenanceJob', ...at })),
  deleteMaintenanceJob: (world) => jobs(world).map((at) => ({ type: 'deleteMaintenanceJob', ...at })),
  unplanMaintenanceJob: (world) => jobs(world).map((at) => ({ type: 'unplanMaintenanceJob', ...at })),
  runMaintenanceJob: (world) => jobs(world).map((at) => ({ type: 'runMaintenanceJob', ...at })),
  createMaintenanceJob: (world, pick) =>
    rows(world, 'node').map((node) => {
      const script = pickFrom(maintenanceScriptIds, pick);
      const stores = listJobStoreNames(findDesignatedEvs(world, node), { script }).map((only) => ({ only }));
      return {
        type: 'createMaintenanceJob',
        node: node.name,
        job: `Job ${pick % 5}`,
        script,
        ...pickFrom([{}, ...stores], pick),
      };
    }),
  planMaintenanceJob: (world, pick) =>
    jobs(world).map((at) => ({
      type: 'planMaintenanceJob',
      ...at,
      beginsAt: timeOfDayAfter(world, 1 + (pick % 17)),
      ...pickFrom(
        [
          {},
          { every: pickFrom(repeatIntervals, pick) },
          { endsAt: timeOfDayAfter(world, 20) },
          { endsAt: 'soon' },
        ],
        pick,
      ),
    })),
} satisfies Record<string, CommandGenerator>;
