import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Session } from '#session';
import { LevelErrorList } from '../../game/custom-levels/level-problems.tsx';
import { navigate } from '../../platform/routes/use-route.ts';
import { useServices } from '../../platform/services.ts';
import { afterPaint } from '../../shell/after-paint.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { DialogActions, DialogCloseActions, ModalDialog } from '../../shell/controls/dialog.tsx';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';
import { analyzeRun, listUngradedStoppedServers, type RunAnalysis, SETTLE_MS } from './analyze-run.ts';
import { describeOversizedDesign } from './lab-files.ts';
import { type SaveLabError, saveLab } from './save-lab.ts';
import './save-as-lab.css';

interface Props {
  readonly run: Session;
  readonly onClose: () => void;
}

/** Offers to create a lab, unless the design is too large for one. */
export function SaveAsLabDialog({ run, onClose }: Props) {
  const { t } = useTranslation(['lab', 'sandbox', 'app']);
  const problem = describeOversizedDesign(run.level.setup);
  if (problem === null) return <CreateLabDialog run={run} onClose={onClose} />;
  return (
    <ModalDialog title={t('sandbox:lab.save')} onClose={onClose}>
      <p>{problem}</p>
      <DialogCloseActions onClose={onClose} />
    </ModalDialog>
  );
}

/** Shows which of the run's faults and mistakes can be graded, and creates the lab. */
function CreateLabDialog({ run, onClose }: Props) {
  const { t } = useTranslation(['lab', 'sandbox', 'app']);
  const services = useServices();
  const analysis = useResolvedValue(() => afterPaint().then(() => analyzeRun(run)), '');
  const [state, setState] = useState<'idle' | 'creating' | 'failed' | SaveLabError>('idle');
  const create = async () => {
    if (analysis === null || state === 'creating') return;
    setState('creating');
    await afterPaint();
    const saved = await saveLab(services, analysis);
    if (saved.ok) navigate({ screen: 'editor', levelId: saved.value });
    else setState(saved.error);
  };
  const progress =
    analysis === null ? t('dialog.checking') : state === 'creating' ? t('dialog.creating') : null;
  return (
    <ModalDialog title={t('sandbox:lab.save')} onClose={onClose}>
      <div className="save-as-lab">
        <div role="status" className="save-as-lab">
          {analysis !== null && <CauseSummary analysis={analysis} />}
          {progress !== null && <p>{progress}</p>}
        </div>
        {progress !== null && <progress aria-label={progress} />}
        {state !== 'idle' && state !== 'creating' && <SaveError error={state} />}
      </div>
      <DialogActions>
        <ActionButton onPress={onClose}>
          {t(analysis?.causes.length === 0 ? 'app:shell.close' : 'app:shell.cancel')}
        </ActionButton>
        {analysis !== null && analysis.causes.length > 0 && (
          <ActionButton
            kind="primary"
            isDisabled={state === 'creating'}
            onPress={() => void create().catch(() => setState('failed'))}
          >
            {t('dialog.create')}
          </ActionButton>
        )}
      </DialogActions>
    </ModalDialog>
  );
}

function CauseList({ title, causes }: { readonly title: string; readonly causes: RunAnalysis['causes'] }) {
  if (causes.length === 0) return null;
  return (
    <>
      <h3>{title}</h3>
      <ul>
        {causes.map(({ summary, kinds }) => (
          <li key={`${summary} ${kinds}`}>{summary}</li>
        ))}
      </ul>
    </>
  );
}

function CauseSummary({ analysis }: { readonly analysis: RunAnalysis }) {
  const { t } = useTranslation('lab');
  const { causes, ungraded } = analysis;
  const stopped = listUngradedStoppedServers(analysis);
  if (causes.length + ungraded.length === 0) return <p>{t('dialog.noFaults')}</p>;
  return (
    <>
      {causes.length > 0 && (
        <>
          <p>{t('dialog.lead', { minutes: SETTLE_MS / 60_000 })}</p>
          <CauseList title={t('dialog.graded')} causes={causes.filter((one) => !one.isAdditional)} />
          <CauseList title={t('dialog.additional')} causes={causes.filter((one) => one.isAdditional)} />
          {stopped.length > 0 && (
            <p className="app-notice">
              {t('dialog.stopped', { count: stopped.length, servers: stopped.join(', ') })}
            </p>
          )}
        </>
      )}
      {ungraded.length > 0 && (
        <>
          <h3>{t('dialog.ungraded')}</h3>
          <ul>
            {ungraded.map(({ summary, reason }) => (
              <li key={summary}>
                {summary}
                <p className="save-as-lab-note">{t(`ungraded.${reason}`)}</p>
              </li>
            ))}
          </ul>
          {causes.length > 0 && <p>{t('dialog.ungradedHint')}</p>}
        </>
      )}
    </>
  );
}

function SaveError({ error }: { readonly error: 'failed' | SaveLabError }) {
  const { t } = useTranslation('lab');
  if (error !== 'failed' && error.kind === 'invalid')
    return <LevelErrorList title={t('dialog.invalid')} problems={error.problems} />;
  const faults = error === 'failed' ? [] : error.causes.map(({ summary }) => summary);
  return (
    <p className="app-notice" data-kind="error" role="alert">
      {error === 'failed' ? t('dialog.failed') : t('dialog.notReproduced', { faults: faults.join(', ') })}
    </p>
  );
}
