import { Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { LazyValidationPanel } from '../game/custom-levels/lazy-validation-panel.tsx';
import { ActionButton } from '../shell/controls/button.tsx';
import { isPlayable } from './draft.ts';
import { ErrorSummaryButton } from './field-errors.tsx';
import { EditorSection, focusSection } from './section.tsx';
import { useLevelDraft } from './use-level-draft.ts';

/** Offers validation when the draft has no errors. */
export function ValidationSection() {
  const { t } = useTranslation(['editor', 'app']);
  const { draft, state } = useLevelDraft();
  const [validatedFiles, setValidatedFiles] = useState<string | null>(null);
  // Any edit makes the result obsolete.
  const files = JSON.stringify(state.files);
  const isValidating = validatedFiles === files;
  const open = () => {
    setValidatedFiles(files);
    focusSection('check');
  };
  const close = () => {
    setValidatedFiles(null);
    focusSection('check');
  };
  return (
    <EditorSection id="check" title={t('editor:proof.title')} text={t('editor:proof.text')}>
      <p>{t(`editor:check.${state.isChecking ? 'reading' : isPlayable(state) ? 'none' : 'first'}`)}</p>
      <ErrorSummaryButton />
      {isValidating && (
        <Suspense fallback={null}>
          <LazyValidationPanel levelId={draft.levelId} onClose={close} />
        </Suspense>
      )}
      {!isValidating && isPlayable(state) && (
        <div className="app-row">
          <ActionButton kind="primary" onPress={open}>
            {t('app:own.prove')}
          </ActionButton>
        </div>
      )}
    </EditorSection>
  );
}
