import { configAnalysisMessageKey } from '#content';
import type { AnalysisCode, AnalysisTask } from '#domain/selectors';
import { translate } from '#i18n';
import type { TaskListItem } from '#ui';
import type { DisplayedAnalysisTask } from '../model/analysis-tasks.ts';
import type { ClusterAdminTranslator } from '../views/texts.ts';

type TaskMessage = Pick<AnalysisTask, 'code' | 'params'>;

/** The findings that have advice on how to fix them. */
const findingsWithHelp = [
  'cluster.nameInUse',
  'cluster.nameIsComputer',
  'cluster.notFound',
  'cluster.notRunning',
  'membership.already',
  'membership.full',
  'computer.notFound',
  'computer.notRunning',
  'computer.unreachable',
  'directory.noDns',
  'directory.clockSkewed',
  'directory.unreachable',
  'edition.cannotCluster',
  'edition.differs',
  'servicePack.differs',
  'domain.differs',
  'address.notStatic',
  'address.conflict',
  'connection.noLink',
  'private.gateway',
  'private.dns',
  'private.registersInDns',
  'private.netbios',
  'private.teamed',
  'public.noGateway',
  'public.noDns',
  'adapters.single',
  'adapters.sameSubnet',
  'networks.single',
  'networks.none',
  'networks.notIndependent',
  'network.noConnection',
  'network.notHeard',
  'hardware.notListed',
  'hardware.listedAlone',
  'hardware.cardNotListed',
  'hardware.differs',
  'scsi.idConflict',
  'scsi.termination',
  'array.zonedOff',
  'iscsi.notLoggedOn',
  'disk.masked',
  'loop.tooManyNodes',
  'storage.noneFound',
  'disk.notInitialised',
  'disk.notFormatted',
  'disk.notNtfs',
  'disk.notVisible',
  'disk.exposed',
  'quorum.noSharedDisk',
  'quorum.unsuitable',
  'quorum.notVisible',
] as const satisfies readonly AnalysisCode[];

type CodeWithHelp = (typeof findingsWithHelp)[number];

/** Returns the translated label of an analysis task. */
export function analysisLabel({ code, params }: TaskMessage): string {
  return translate(configAnalysisMessageKey(code), { ...params });
}

/** Returns advice on how to fix a finding, or null if there is no advice for it. */
export function getFindingAdvice(t: ClusterAdminTranslator, { code, params }: TaskMessage): string | null {
  return hasHelp(code) ? t(`analysis.detail.${code}`, { ...params }) : null;
}

/** Converts analysis tasks to items for `TaskList`. */
export function toTaskListItems(
  t: ClusterAdminTranslator,
  tasks: readonly DisplayedAnalysisTask[],
): readonly TaskListItem[] {
  return tasks.map((task): TaskListItem => {
    const needsHelp = task.status === 'warning' || task.status === 'error';
    const detail = needsHelp ? getFindingAdvice(t, task) : null;
    return {
      id: task.id,
      label: analysisLabel(task),
      status: task.status,
      ...(detail === null ? {} : { detail }),
      ...(task.children.length === 0 ? {} : { children: toTaskListItems(t, task.children) }),
    };
  });
}

/** Formats the analysis as log lines: one for each task, marked with its severity and indented by depth. */
export function formatAnalysisLogLines(tasks: readonly AnalysisTask[], depth = 0): readonly string[] {
  return tasks.flatMap((task) => {
    const mark = { ok: 'INFO', warning: 'WARN', error: 'ERR ' }[task.status];
    return [
      `[${mark}] ${'  '.repeat(depth)}${analysisLabel(task)}`,
      ...formatAnalysisLogLines(task.children, depth + 1),
    ];
  });
}

/** Searches the task tree recursively by ID. */
export function findTask(tasks: readonly AnalysisTask[], id: string): AnalysisTask | null {
  for (const task of tasks) {
    const found = task.id === id ? task : findTask(task.children, id);
    if (found !== null) return found;
  }
  return null;
}

function hasHelp(code: AnalysisCode): code is CodeWithHelp {
  return (findingsWithHelp as readonly AnalysisCode[]).includes(code);
}
