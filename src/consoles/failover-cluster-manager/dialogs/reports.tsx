import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Resource, World } from '#domain';
import {
  findGroupByName,
  findLatestValidation,
  getValidationOutcome,
  listGroupResources,
  severityByFinding,
  type ValidationReport,
} from '#domain/selectors';
import { formatClock } from '#i18n';
import { describeValidationFinding } from '#prompt';
import { Button, Dialog, Icon, listBranchIds, type TreeNode, TreeView } from '#ui';
import { promptTranslator } from '../../command-prompt/prompt-reader.ts';
import type { ManagerDialogProps } from '../dialog-props.ts';

const icons = {
  passed: 'ok',
  information: 'event-info',
  warnings: 'event-warning',
  warning: 'event-warning',
  failed: 'event-error',
  error: 'event-error',
} as const;

export function ReportDialog(props: { title: string; onClose: () => void; children: ReactNode }): ReactNode {
  const { t } = useTranslation('ui');
  return (
    <Dialog
      title={props.title}
      width={36}
      onClose={props.onClose}
      onSubmit={props.onClose}
      buttons={
        <Button type="submit" isDefault>
          {t('button.close')}
        </Button>
      }
    >
      {props.children}
    </Dialog>
  );
}

/** The verdict of a validation, and its findings by category. A summary leaves out what needs no attention. */
export function ValidationResults({
  report,
  isSummary,
}: {
  report: ValidationReport;
  isSummary?: true;
}): ReactNode {
  const { t } = useTranslation(['consoles-failover', 'powershell']);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll
    <section className="fcm-report c-sunken" tabIndex={0} aria-label={t('report.validation')}>
      <p>
        <strong>{t(`report.verdict.${report.outcome}`)}</strong>{' '}
        {!report.isComplete && t('powershell:report.incomplete')}
      </p>
      {report.results.map(({ category, findings }) => (
        <div key={category}>
          <p className="fcm-finding">
            <Icon name={icons[getValidationOutcome(findings)]} />
            <strong>
              {t(`powershell:report.category.${getValidationOutcome(findings)}`, {
                category: t(`category.${category}`),
              })}
            </strong>
          </p>
          <ul>
            {findings
              .filter(({ code }) => !isSummary || severityByFinding[code] !== 'information')
              .map((finding) => describeValidationFinding(finding, promptTranslator))
              .map((text) => (
                <li key={text}>{text}</li>
              ))}
          </ul>
        </div>
      ))}
    </section>
  );
}

export function ValidationReportDialog({
  world,
  onClose,
}: Pick<ManagerDialogProps, 'world' | 'onClose'>): ReactNode {
  const { t } = useTranslation('consoles-failover');
  const report = findLatestValidation(world);
  return (
    <ReportDialog title={t('report.validation')} onClose={onClose}>
      <p>
        {report
          ? t('report.tested', {
              nodes: report.nodes.join(', '),
              time: formatClock(world.startsAtMs + report.at),
            })
          : t('report.none')}
      </p>
      {report && <ValidationResults report={report} />}
    </ReportDialog>
  );
}

function toDependencyNode(world: World, { id, name, dependsOn }: Resource, path = ''): TreeNode {
  const providers = dependsOn.flatMap((one) => world.entities.resource[one] ?? []);
  const children = providers.map((one) => toDependencyNode(world, one, path + id));
  return { id: path + id, label: name, icon: 'resource', children };
}

/** Shows each resource of a role above those on which it depends. */
export function DependencyReport({
  world,
  group,
  onClose,
}: ManagerDialogProps & { group: string }): ReactNode {
  const { t } = useTranslation('consoles-failover');
  const row = findGroupByName(world, group);
  const resources = row ? listGroupResources(world, row) : [];
  const nodes = resources
    .filter(({ id }) => !resources.some(({ dependsOn }) => dependsOn.includes(id)))
    .map((one) => toDependencyNode(world, one));
  const title = t('report.dependencies', { name: group });
  return (
    <ReportDialog title={title} onClose={onClose}>
      <p>{t(nodes.length === 0 ? 'report.noResources' : 'report.dependencyOrder')}</p>
      {nodes.length > 0 && (
        <div className="fcm-report">
          <TreeView label={title} nodes={nodes} defaultExpandedIds={listBranchIds(nodes)} />
        </div>
      )}
    </ReportDialog>
  );
}
