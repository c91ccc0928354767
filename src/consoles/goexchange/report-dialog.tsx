import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { StoreReport } from '#domain';
import { formatDuration, formatNumber } from '#i18n';
import { Button, Dialog, GroupBox } from '#ui';
import { PropertyList } from '../shared/property-list.tsx';
import { formatDateAndTime, formatMaintenanceRunStatus } from './formatters.ts';
import type { GoExchangeDialogProps } from './menus.ts';

const counts = ['errors', 'warnings', 'corrections'] as const;

/** Shows a maintenance run's result and duration, and the sizes and passes for each store (GX-39). */
export function ReportDialog({ world, computer, row, onClose }: GoExchangeDialogProps): ReactNode {
  const { t } = useTranslation(['consoles-goexchange', 'ui']);
  const run = computer.goexchange?.runs[Number(row)];
  if (run === undefined) return null;
  const { result, script, ignored, startedAt, endedAt = world.now } = run;
  const isCompleted = result === 'completed';
  return (
    <Dialog
      title={t('report.title', { job: run.job, node: computer.name })}
      width={36}
      onClose={onClose}
      buttons={
        <Button isDefault onPress={onClose}>
          {t('ui:button.close')}
        </Button>
      }
    >
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll */}
      <section className="k-stack" tabIndex={0} aria-label={t('menu.report')}>
        <PropertyList
          className="gx-facts"
          entries={[
            [t('column.result'), formatMaintenanceRunStatus(result)],
            ...(isCompleted ? [] : [[t('report.phase'), t(`phase.${run.phase}`)] as const]),
            [t('column.script'), t(`script.${script}`)],
            [t('column.started'), formatDateAndTime(world, startedAt)],
            [t('column.duration'), formatDuration(endedAt - startedAt)],
            [t('server.designated'), run.evs],
            ...(ignored.length === 0 ? [] : [[t('server.ignored'), ignored.join(', ')] as const]),
          ]}
        />
        {isCompleted || result === 'running' ? null : <p className="k-status">{t(`remedy.${result}`)}</p>}
        {run.stores.some(({ beforeMb, afterMb }) => afterMb < beforeMb) ||
        (isCompleted && script === 'preventive') ? (
          <p className="k-status">{t('report.backUp')}</p>
        ) : null}
        {run.stores.map((store) => (
          <StoreSection key={`${store.storageGroup}\\${store.store}`} report={store} />
        ))}
      </section>
    </Dialog>
  );
}

function StoreSection({ report }: { readonly report: StoreReport }): ReactNode {
  const { t } = useTranslation('consoles-goexchange');
  const passes = report.passes.map((pass, index) => ({ ...pass, number: index + 1 }));
  const sizes = {
    before: formatNumber(report.beforeMb),
    unused: formatNumber(report.unusedMb),
    after: formatNumber(report.afterMb),
  };
  const isUntouched = passes.length === 0 && report.left === undefined;
  return (
    <GroupBox label={report.store}>
      <p className="k-status">{isUntouched ? t('report.untouched') : t('report.sizes', sizes)}</p>
      {report.left === undefined ? null : <p>{t(`report.${report.left}`)}</p>}
      {report.discarded === true ? <p>{t('report.discarded')}</p> : null}
      {passes.length === 0 ? null : (
        <table className="gx-passes">
          <thead>
            <tr>
              <th scope="col">{t('report.pass')}</th>
              {counts.map((count) => (
                <th key={count} scope="col">
                  {t(`report.${count}`)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {passes.map((pass) => (
              <tr key={pass.number}>
                <th scope="row">{`${pass.number}. ${t(`phase.${pass.phase}`)}`}</th>
                {counts.map((count) => (
                  <td key={count}>{formatNumber(pass[count])}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </GroupBox>
  );
}
