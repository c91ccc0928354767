import type { ComputerNode, MaintenanceJob, World } from '#domain';
import { maintenanceCost, prospect, runningMaintenance } from '#domain/selectors';
import { formatDuration } from '#i18n';
import type { IconName, IconState, ListColumn } from '#ui';
import type { Place } from './places.ts';
import { type Server, signs } from './servers.ts';
import { clockText, instantText, resultText, stateText, type Words } from './words.ts';

/** A cell's text, optionally with a numeric sort key. */
type Cell = string | { readonly text: string; readonly order: number };

/** A row in the details pane. */
export interface Line {
  readonly id: string;
  readonly icon: { readonly name: IconName; readonly state: IconState | undefined };
  readonly cells: readonly Cell[];
}

const headings = {
  maintenance: ['server', 'state'],
  jobs: ['job', 'script', 'stores', 'duration'],
  plan: ['job', 'next', 'note', 'every', 'limit'],
  history: ['job', 'started', 'result', 'duration'],
} as const;

const instant = (world: World, at: number): Cell => ({ text: instantText(world, at), order: at });
const span = (ms: number): Cell => ({ text: formatDuration(ms), order: ms });

function storesText({ script, only }: MaintenanceJob, t: Words): string {
  if (script === 'mta') return '';
  return only === undefined ? t('job.allStores') : only.store;
}

function jobLine(world: World, computer: ComputerNode, job: MaintenanceJob, t: Words): Line {
  const resting = job.plan === undefined ? signs.ready : signs.planned;
  return {
    id: job.name,
    icon: {
      name: 'settings',
      state: runningMaintenance(computer)?.job === job.name ? signs.running : resting,
    },
    cells: [
      job.name,
      t(`script.${job.script}`),
      storesText(job, t),
      span(maintenanceCost(world, computer, job).takesMs),
    ],
  };
}

function planLine(world: World, computer: ComputerNode, job: MaintenanceJob, t: Words): Line {
  const { name, plan, missedAt } = job;
  const result = prospect(world, computer, job, plan?.limitMs);
  const missed = missedAt === undefined ? '' : t('plan.missed', { time: instantText(world, missedAt) });
  const note =
    result === 'completed' || plan === undefined
      ? missed
      : t('plan.wouldFail', { reason: resultText(result) });
  return {
    id: name,
    icon: { name: 'clock', state: note === '' ? undefined : 'warning' },
    cells: [
      name,
      plan === undefined ? '' : instant(world, plan.nextAt),
      note,
      t(`every.${plan?.every ?? 'once'}`),
      plan?.limitMs === undefined ? '' : clockText(world, plan.nextAt + plan.limitMs),
    ],
  };
}

/**
 * Returns the rows for a tree location: servers, jobs, scheduled jobs or job history, newest first (GX-4).
 */
export function linesAt(
  world: World,
  servers: readonly Server[],
  { server, view }: Place,
  t: Words,
): readonly Line[] {
  if (server === undefined)
    return servers.map((one) => ({
      id: one.id,
      icon: { name: 'server', state: signs[one.state] },
      cells: [one.id, stateText(world, one, t)],
    }));
  const { jobs = [], runs = [] } = server.computer.goexchange ?? {};
  if (view === 'jobs') return jobs.map((job) => jobLine(world, server.computer, job, t));
  if (view === 'plan')
    return jobs
      .filter(({ plan, missedAt }) => (plan ?? missedAt) !== undefined)
      .map((job) => planLine(world, server.computer, job, t));
  return runs
    .map(({ job, startedAt, endedAt, result }, index): Line => {
      const ended = result === 'completed' ? undefined : 'error';
      return {
        id: String(index),
        icon: { name: 'document', state: result === 'running' ? signs.running : ended },
        cells: [
          job,
          instant(world, startedAt),
          resultText(result),
          endedAt === undefined ? '' : span(endedAt - startedAt),
        ],
      };
    })
    .toReversed();
}

export function columnsOf(list: keyof typeof headings, t: Words): readonly ListColumn<Line>[] {
  return headings[list].map((id, index) => {
    const cellOf = ({ cells }: Line) => {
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
