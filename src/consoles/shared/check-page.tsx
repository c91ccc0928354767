import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { CommandResult } from '#domain';
import { TaskList, type TaskListItem } from '#ui';
import {
  type CheckedAction,
  listPrerequisitesForAction,
  type PrerequisiteResult,
  toPrerequisiteResults,
} from './prerequisites.ts';
import { translateReason } from './reason-text.ts';

const taskStatus = { ok: 'ok', warning: 'warning', error: 'error', notChecked: 'waiting' } as const;

/** Shows the prerequisite check results. The list updates as soon as a problem is fixed. */
export function PrerequisiteCheckPage({
  result,
  action,
}: {
  result: CommandResult;
  action: CheckedAction;
}): ReactNode {
  const { t } = useTranslation('consoles-exchange');
  const tasks = toPrerequisiteResults(result, listPrerequisitesForAction(action)).map(
    (result, index): TaskListItem => ({
      id: `${result.id}:${index}`, // A node with several virtual servers has one warning for each.
      label: labelOf(result),
      status: taskStatus[result.status],
      ...detailOf(result),
    }),
  );
  return (
    <div className="k-stack">
      <p role="status">
        {result.ok
          ? t(result.warnings.length === 0 ? 'setup.checksOk' : 'setup.checksWarn')
          : t('setup.checksFailed')}
      </p>
      <div className="k-checks">
        <TaskList label={t('setup.checks')} tasks={tasks} />
      </div>
    </div>
  );

  /** Returns a check's label, with a note if it was not run, because skipped checks have no icon. */
  function labelOf({ id, status }: PrerequisiteResult): string {
    const name = t(`setup.check.${id}`);
    return status === 'notChecked' ? `${name} (${t('setup.notChecked')})` : name;
  }

  function detailOf({ id, status, reason, params }: PrerequisiteResult): { readonly detail?: string } {
    if (reason === null) return {};
    // A warning needs no remedy.
    if (status === 'warning') return { detail: translateReason({ reason, params }) };
    const remedy = t('setup.remedyLabel', { remedy: t(`setup.remedy.${id}`) });
    return { detail: `${translateReason({ reason, params })} ${remedy}` };
  }
}
