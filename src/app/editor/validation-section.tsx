import { type ReactNode, Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { LevelValidationResult, ValidationCode } from '#authoring';
import { LazyValidationPanel } from '../game/custom-levels/lazy-validation-panel.tsx';
import type { LevelFileContents } from '../game/custom-levels/level-store.ts';
import { ActionButton } from '../shell/controls/button.tsx';
import { isPlayable } from './draft.ts';
import { addGeneratedFaultyRuns } from './search-faulty-runs.ts';
import { EditorSection, focusSection } from './section.tsx';
import { useLevelDraft } from './use-level-draft.ts';

type Status =
  | { readonly kind: 'idle' | 'preparing' | 'failed' }
  | {
      readonly kind: 'validating';
      readonly files: LevelFileContents;
      readonly result?: LevelValidationResult;
    };

/** Generates the faulty runs that a level needs, and then validates it. An edit discards the result. */
export function ValidationSection(props: {
  readonly title: string;
  readonly text: string;
  /** Explains why the level cannot be validated yet. Null if it can. */
  readonly obstacle: ReactNode;
  readonly adviseOn?: (code: ValidationCode) => string | undefined;
  readonly onPassed?: (files: LevelFileContents) => void;
}) {
  const { t } = useTranslation(['editor', 'app']);
  const { draft, state } = useLevelDraft();
  const [status, setStatus] = useState<Status>({ kind: 'idle' });
  const current = status.kind === 'validating' && status.files === state.files ? status : null;
  const start = async () => {
    focusSection('check');
    setStatus({ kind: 'preparing' });
    // Validation requires no faulty runs of a challenge or of a level with variants.
    const { challenge, twists } = state.level;
    if (state.mistakes.length === 0 && !challenge && !twists) await addGeneratedFaultyRuns(draft);
    setStatus({ kind: 'validating', files: draft.state.get().files });
  };
  const close = () => {
    setStatus({ kind: 'idle' });
    focusSection('check');
  };
  const advice = new Set(current?.result?.faults.flatMap(({ code }) => props.adviseOn?.(code) ?? []));
  return (
    <EditorSection id="check" title={props.title} text={props.text}>
      {props.obstacle}
      {status.kind === 'preparing' && <progress aria-label={t('proof.preparing')} />}
      {current !== null && (
        <Suspense fallback={null}>
          <LazyValidationPanel
            levelId={draft.levelId}
            onClose={close}
            onResult={(result) => {
              setStatus({ ...current, result });
              if (result.faults.length === 0) props.onPassed?.(current.files);
            }}
          />
        </Suspense>
      )}
      <div role="status" className="editor-status">
        {(status.kind === 'preparing' || status.kind === 'failed') && <p>{t(`proof.${status.kind}`)}</p>}
        {[...advice].map((text) => (
          <p key={text} className="app-notice">
            {text}
          </p>
        ))}
      </div>
      {props.obstacle === null && current === null && status.kind !== 'preparing' && (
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
