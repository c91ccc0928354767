import type { ComputerNode, MaintenanceJob, World } from '#domain';
import {
  estimateMaintenanceImpact,
  findActiveMaintenanceRun,
  predictMaintenanceRunStatus,
} from '#domain/selectors';
import { formatDuration } from '#i18n';
import type { IconName, IconOverlayName, ListColumn } from '#ui';
import type { GoExchangeTreeLocation } from './console-tree.ts';
import {
  formatDateAndTime,
  formatMaintenanceRunStatus,
  formatServerState,
  formatTimeOfDay,
  type GoExchangeTranslator,
} from './formatters.ts';
import { type ManagedServer, serverStateBadges } from './servers.ts';

/** A cell's text, optionally with a numeric sort key. */
type Cell = string | { readonly text: string; readonly order: number };

/** A row in the details pane. */
export interface DetailsRow {
  readonly id: string;
  readonly icon: { readonly name: IconName; readonly state: IconOverlayName | undefined };
  readonly cells: readonly Cell[];
}

const headings = {
  maintenance: ['server', 'state'],
  jobs: ['job', 'script', 'stores', 'duration'],
  plan: ['job', 'next', 'note', 'every', 'limit'],
  history: ['job', 'started', 'result', 'duration'],
} as const;

const timeCell = (world: World, at: number): Cell => ({ text: formatDateAndTime(world, at), order: at });
const durationCell = (ms: number): Cell => ({ text: formatDuration(ms), order: ms });

function storesText({ script, only }: MaintenanceJob, t: GoExchangeTranslator): string {
  if (script === 'mta') return '';
  return only === undefined ? t('job.allStores') : only.store;
}

function jobRow(
  world: World,
  computer: ComputerNode,
  job: MaintenanceJob,
  t: GoExchangeTranslator,
): DetailsRow {
  const idleBadge = job.plan === undefined ? serverStateBadges.ready : serverStateBadges.planned;
  return {
    id: job.name,
    icon: {
      name: 'settings',
      state: findActiveMaintenanceRun(computer)?.job === job.name ? serverStateBadges.running : idleBadge,
    },
    cells: [
      job.name,
      t(`script.${job.script}`),
      storesText(job, t),
      durationCell(estimateMaintenanceImpact(world, computer, job).takesMs),
    ],
  };
}

function scheduleRow(
  world: World,
  computer: ComputerNode,
  job: MaintenanceJob,
  t: GoExchangeTranslator,
): DetailsRow {
  const { name, plan, missedAt } = job;
  const result = predictMaintenanceRunStatus(world, computer, job, plan?.limitMs);
  const missed = missedAt === undefined ? '' : t('plan.missed', { time: formatDateAndTime(world, missedAt) });
  const note =
    result === 'completed' || plan === undefined
      ? missed
      : t('plan.wouldFail', { reason: formatMaintenanceRunStatus(result) });
  return {
    id: name,
    icon: { name: 'clock', state: note === '' ? undefined : 'warning' },
    cells: [
      name,
      plan === undefined ? '' : timeCell(world, plan.nextAt),
      note,
      t(`every.${plan?.every ?? 'once'}`),
      plan?.limitMs === undefined ? '' : formatTimeOfDay(world, plan.nextAt + plan.limitMs),
    ],
  };
}

/**
 * Returns the rows for a tree location: servers, jobs, scheduled jobs or job history, newest first (GX-4).
 */
export function listDetailsRows(
  world: World,
  servers: readonly ManagedServer[],
  { server, view }: GoExchangeTreeLocation,
  t: GoExchangeTranslator,
): readonly DetailsRow[] {
  if (server === undefined)
    return servers.map((one) => ({
      id: one.id,
      icon: { name: 'server', state: serverStateBadges[one.state] },
      cells: [one.id, formatServerState(world, one, t)],
    }));
  const { jobs = [], runs = [] } = server.computer.goexchange ?? {};
  if (view === 'jobs') return jobs.map((job) => jobRow(world, server.computer, job, t));
  if (view === 'plan')
    return jobs
      .filter(({ plan, missedAt }) => (plan ?? missedAt) !== undefined)
      .map((job) => scheduleRow(world, server.computer, job, t));
  return runs
    .map(({ job, startedAt, endedAt, result }, index): DetailsRow => {
      const ended = result === 'completed' ? undefined : 'error';
      return {
        id: String(index),
        icon: { name: 'document', state: result === 'running' ? serverStateBadges.running : ended },
        cells: [
          job,
          timeCell(world, startedAt),
          formatMaintenanceRunStatus(result),
          endedAt === undefined ? '' : durationCell(endedAt - startedAt),
        ],
      };
    })
    .toReversed();
}

export function getListColumns(
  list: keyof typeof headings,
  t: GoExchangeTranslator,
): readonly ListColumn<DetailsRow>[] {
  return headings[list].map((id, index) => {
    const cellOf = ({ cells }: DetailsRow) => {
      const cell = cells[index] ?? '';
      return typeof cell === 'string' ? { text: cell, order: cell } : cell;
    };
    return {
      id,
      label: t(`column.${id}`),
      text: (line) => cellOf(line).text,
      sortBy: (line) => cellOf(line).order,
    };
  });
}
