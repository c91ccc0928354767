import { useTranslation } from 'react-i18next';
import { defaultValidationOptions, type LevelValidationResult, type ValidationFinding } from '#authoring';
import { describeLevelValidationFinding } from '#content';
import { type Translate, translate } from '#i18n';
import { useServices } from '../../platform/services.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { loadCustomLevel } from './load-custom-level.ts';
import { useLevelValidation } from './use-level-validation.ts';
import './validation-panel.css';

/** A message with the suffix `_editor` names the editor's controls instead of the level's files. */
const translateForEditor: Translate = (key, params) => translate(key, { context: 'editor', ...params });

/** Validates a custom level while mounted, and reports the findings. */
export function ValidationPanel(props: {
  readonly levelId: string;
  readonly onClose: () => void;
  readonly onResult?: (result: LevelValidationResult) => void;
}) {
  const { t } = useTranslation('app');
  const { storage } = useServices();
  const state = useLevelValidation(() => loadCustomLevel(storage, props.levelId), props.onResult);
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
        {state.kind === 'done' && <ValidationSummary result={state.proof} />}
      </div>
      <ActionButton size="small" onPress={props.onClose}>
        {t(state.kind === 'running' ? 'own.stopProof' : 'shell.close')}
      </ActionButton>
    </section>
  );
}

function ValidationSummary({ result: { faults, remarks } }: { readonly result: LevelValidationResult }) {
  const { t } = useTranslation('app');
  return (
    <>
      <p className="own-verdict" data-proved={faults.length === 0}>
        {faults.length === 0
          ? t('own.proved', { seeds: defaultValidationOptions.seeds })
          : t('own.notProved')}{' '}
        {faults.length + remarks.length === 0 && t('own.faultyRunsAsExpected')}
      </p>
      <Findings list={faults} />
      {remarks.length > 0 && <p>{t('own.remarks')}</p>}
      <Findings list={remarks} />
    </>
  );
}

/** Lists each finding once, so that one that occurs on many seeds does not hide the others. */
function Findings({ list }: { readonly list: readonly ValidationFinding[] }) {
  const first = new Map<string, ValidationFinding>();
  for (const finding of list) {
    const key = JSON.stringify([finding.code, finding.blunder, finding.params]);
    if (!first.has(key)) first.set(key, finding);
  }
  return (
    <ul>
      {[...first].map(([key, finding]) => (
        <li key={key}>{describeLevelValidationFinding(finding, translateForEditor)}</li>
      ))}
    </ul>
  );
}
