import { Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { LazyValidationPanel } from '../custom-levels/lazy-validation-panel.tsx';
import { LevelErrorList } from '../custom-levels/level-problems.tsx';
import { EditorSection, focusSection } from './section.tsx';
import { useDraft } from './use-draft.ts';

/** Lists the draft's errors, and offers validation when there are none. */
export function ValidationSection() {
  const { t } = useTranslation(['editor', 'app']);
  const { draft, state } = useDraft();
  const [isValidating, setValidating] = useState(false);
  const { problems } = state;
  const close = () => {
    setValidating(false);
    focusSection('check');
  };
  return (
    <EditorSection id="check" title={t('editor:proof.title')} text={t('editor:proof.text')}>
      {problems === null && <p>{t('editor:check.reading')}</p>}
      {problems?.length === 0 && <p>{t('editor:check.none')}</p>}
      {problems !== null && problems.length > 0 && (
        <LevelErrorList title={t('editor:check.some', { count: problems.length })} problems={problems} />
      )}
      {isValidating && (
        <Suspense fallback={null}>
          <LazyValidationPanel levelId={draft.levelId} onClose={close} />
        </Suspense>
      )}
      {!isValidating && problems?.length === 0 && (
        <div className="app-row">
          <button
            type="button"
            className="app-button"
            data-kind="primary"
            onClick={() => setValidating(true)}
          >
            {t('app:own.prove')}
          </button>
        </div>
      )}
    </EditorSection>
  );
}
