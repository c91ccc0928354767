import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ProblemReport } from '#files';
import { isRecord } from '#kernel';
import { CrashBoundary } from '#ui';
import type { Route } from '../../platform/routes/route.ts';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { ActionButton } from '../controls/button.tsx';
import { CheckboxField } from '../controls/choice.tsx';
import { DialogActions, DialogBody, DialogCloseActions, ModalDialog } from '../controls/dialog.tsx';
import { downloadJson } from '../download.ts';
import { useResolvedValue } from '../use-resolved-value.ts';
import { createProblemReport, listCommands } from './create-report.ts';
import { type Problem, problemStore } from './problem-store.ts';
import './report-dialog.css';

const close = () => problemStore.set(null);

/** Shows a report before it is saved. It is not a lazy view, because it also reports failed downloads. */
export function ProblemReportDialog({ screen }: { readonly screen: Route['screen'] }) {
  const { t } = useTranslation('app');
  const problem = useStore(problemStore);
  if (problem === null) return null;
  const failure = (
    <>
      <p className="app-text" role="alert">
        {t('report.failed')}
      </p>
      <DialogCloseActions onClose={close} />
    </>
  );
  return (
    <ModalDialog title={t('report.title')} size="wide" onClose={close}>
      <CrashBoundary fallback={() => failure}>
        <ReportForm screen={screen} problem={problem} />
      </CrashBoundary>
    </ModalDialog>
  );
}

function ReportForm({ screen, problem }: { readonly screen: Route['screen']; readonly problem: Problem }) {
  const { t } = useTranslation('app');
  const services = useServices();
  const [includesRun, setIncludesRun] = useState(true);
  const full = useResolvedValue(() => createProblemReport(services, screen, problem), 'report');
  const report = full === null || includesRun ? full : { ...full, run: { omitted: 'declined' as const } };
  const save = () => {
    downloadJson('cluster-room-problem.json', report);
    close();
  };
  return (
    <>
      <DialogBody isTextOnly>
        <div className="problem-report" aria-busy={report === null}>
          <p className="app-text">{t('report.intro')}</p>
          {report !== null && <ReportContents report={report} />}
          {full !== null && 'save' in full.run && (
            <>
              <CheckboxField size="small" checked={includesRun} onChange={setIncludesRun}>
                {t('report.includeRun')}
              </CheckboxField>
              <p className="app-text">{t('report.typedText')}</p>
              <details>
                <summary>{t('report.commands')}</summary>
                <pre lang="en">
                  {listCommands(full.run)
                    .map((command) => JSON.stringify(command))
                    .join('\n')}
                </pre>
              </details>
            </>
          )}
        </div>
      </DialogBody>
      <DialogActions>
        <ActionButton onPress={close}>{t('shell.cancel')}</ActionButton>
        <ActionButton kind="primary" isDisabled={report === null} onPress={save}>
          {t('report.save')}
        </ActionButton>
      </DialogActions>
    </>
  );
}

function ReportContents({ report }: { readonly report: ProblemReport }) {
  const { t } = useTranslation('app');
  const { run, error } = report;
  const level = 'save' in run && isRecord(run.save) ? String(run.save['levelId'] ?? '?') : '?';
  const rows = [
    ['product', report.product],
    ['browser', report.browser],
    ['language', report.language],
    ['screen', report.screen],
    [
      'run',
      'save' in run
        ? t('report.included', { level, mode: run.mode, commands: listCommands(run).length })
        : t(`report.omitted.${run.omitted}`),
    ],
    [
      'error',
      error === null ? (
        t('report.noError')
      ) : (
        <pre key="error" lang="en">
          {error}
        </pre>
      ),
    ],
  ] as const;
  return (
    <dl>
      {rows.map(([field, value]) => (
        <div key={field}>
          <dt>{t(`report.fields.${field}`)}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}
