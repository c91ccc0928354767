import { useTranslation } from 'react-i18next';
import { type Finding, type Proof, usualProof } from '#authoring';
import { describeFinding } from '#content';
import { translate } from '#i18n';
import { useServices } from '../services/services.ts';
import { loadOwnLevel } from './load-own-level.ts';
import { useProof } from './use-proof.ts';
import './proof-panel.css';

/**
 * Validates a custom level while mounted, and reports the findings with the same messages as the command
 * line.
 */
export function ProofPanel(props: { readonly levelId: string; readonly onClose: () => void }) {
  const { t } = useTranslation('app');
  const { keeper } = useServices();
  const state = useProof(() => loadOwnLevel(keeper, props.levelId));
  return (
    <section className="own-proof" aria-label={t('own.proofTitle')}>
      {state.kind === 'running' && (
        <>
          <progress
            aria-label={t('own.proofTitle')}
            max={state.progress?.of ?? 1}
            value={state.progress?.done ?? 0}
          />
          {state.progress !== null && <p>{t('own.proving', { ...state.progress })}</p>}
        </>
      )}
      <div role="status">
        {state.kind === 'failed' && <p>{t('own.proofFailed')}</p>}
        {state.kind === 'done' && <Found proof={state.proof} />}
      </div>
      <button type="button" className="app-button" data-size="small" onClick={props.onClose}>
        {t(state.kind === 'running' ? 'own.stopProof' : 'shell.close')}
      </button>
    </section>
  );
}

function Found({ proof: { faults, remarks } }: { readonly proof: Proof }) {
  const { t } = useTranslation('app');
  return (
    <>
      <p className="own-verdict" data-proved={faults.length === 0}>
        {faults.length === 0 ? t('own.proved', { seeds: usualProof.seeds }) : t('own.notProved')}
      </p>
      <Findings list={faults} />
      {remarks.length > 0 && <p>{t('own.remarks')}</p>}
      <Findings list={remarks} />
    </>
  );
}

/** Lists each finding once, so that one that occurs on many seeds does not hide the others. */
function Findings({ list }: { readonly list: readonly Finding[] }) {
  const first = new Map<string, Finding>();
  for (const finding of list) {
    const what = JSON.stringify([finding.code, finding.blunder, finding.params]);
    if (!first.has(what)) first.set(what, finding);
  }
  return (
    <ul>
      {[...first].map(([what, finding]) => (
        <li key={what}>{describeFinding(finding, translate)}</li>
      ))}
    </ul>
  );
}
