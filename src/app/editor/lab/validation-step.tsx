import { Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { LevelValidationResult, ValidationCode } from '#authoring';
import { LazyValidationPanel } from '../../game/custom-levels/lazy-validation-panel.tsx';
import type { LevelFileContents } from '../../game/custom-levels/level-store.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { isPlayable } from '../draft.ts';
import { addGeneratedFaultyRuns } from '../search-faulty-runs.ts';
import { EditorSection, focusSection } from '../section.tsx';
import { useLevelDraft } from '../use-level-draft.ts';

/** The advice for each finding, in place of a change to the level files. */
const remedies: { readonly [Code in ValidationCode]?: 'repair' | 'blindGold' | 'noMedal' | 'start' } = {
  notWon: 'repair',
  notGold: 'repair',
  stepRefused: 'repair',
  stepSpare: 'repair',
  blindGold: 'blindGold',
  noMedal: 'noMedal',
  pastRefused: 'start',
  pastTooShort: 'start',
  pastBusy: 'start',
  causeFixed: 'start',
  nothingWins: 'start',
  clueHidden: 'start',
};

type Status =
  | { readonly kind: 'idle' | 'preparing' | 'failed' }
  | {
      readonly kind: 'validating';
      readonly files: LevelFileContents;
      readonly result?: LevelValidationResult;
    };

/** Generates the faulty runs that a level needs, and then validates it. An edit discards the result. */
export function ValidationStep({
  isIncomplete,
  onPassed,
}: {
  readonly isIncomplete: boolean;
  readonly onPassed: (files: LevelFileContents) => void;
}) {
  const { t } = useTranslation(['lab', 'app']);
  const { draft, state } = useLevelDraft();
  const [status, setStatus] = useState<Status>({ kind: 'idle' });
  const current = status.kind === 'validating' && status.files === state.files ? status : null;
  const start = async () => {
    focusSection('check');
    setStatus({ kind: 'preparing' });
    if (state.mistakes.length === 0) await addGeneratedFaultyRuns(draft);
    setStatus({ kind: 'validating', files: draft.state.get().files });
  };
  const close = () => {
    setStatus({ kind: 'idle' });
    focusSection('check');
  };
  const advice = new Set(current?.result?.faults.flatMap(({ code }) => remedies[code] ?? []));
  return (
    <EditorSection id="check" title={t('validate.title')} text={t('validate.text')}>
      {isIncomplete && <p>{t('incomplete')}</p>}
      {status.kind === 'preparing' && <progress aria-label={t('validate.preparing')} />}
      {current !== null && (
        <Suspense fallback={null}>
          <LazyValidationPanel
            levelId={draft.levelId}
            onClose={close}
            onResult={(result) => {
              setStatus({ ...current, result });
              if (result.faults.length === 0) onPassed(current.files);
            }}
          />
        </Suspense>
      )}
      <div role="status" className="editor-status">
        {(status.kind === 'preparing' || status.kind === 'failed') && <p>{t(`validate.${status.kind}`)}</p>}
        {[...advice].map((key) => (
          <p key={key} className="app-notice">
            {t(`validate.remedy.${key}`)}
          </p>
        ))}
      </div>
      {!isIncomplete && current === null && status.kind !== 'preparing' && (
        <div className="app-row">
          <ActionButton
            kind="primary"
            isDisabled={!isPlayable(state)}
            onPress={() => void start().catch(() => setStatus({ kind: 'failed' }))}
          >
            {t('app:own.prove')}
          </ActionButton>
        </div>
      )}
    </EditorSection>
  );
}
