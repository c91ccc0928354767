import { Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { LazyProofPanel } from '../custom-levels/lazy-proof-panel.tsx';
import { LevelProblems } from '../custom-levels/level-problems.tsx';
import { focusSection, Section } from './section.tsx';
import { useDraft } from './use-draft.ts';

/** Lists the draft's errors, and offers validation when there are none. */
export function Check() {
  const { t } = useTranslation(['editor', 'app']);
  const { draft, state } = useDraft();
  const [isProving, setIsProving] = useState(false);
  const { problems } = state;
  const close = () => {
    setIsProving(false);
    focusSection('check');
  };
  return (
    <Section id="check" title={t('editor:proof.title')} text={t('editor:proof.text')}>
      {problems === null && <p>{t('editor:check.reading')}</p>}
      {problems?.length === 0 && <p>{t('editor:check.none')}</p>}
      {problems !== null && problems.length > 0 && (
        <LevelProblems title={t('editor:check.some', { count: problems.length })} problems={problems} />
      )}
      {isProving && (
        <Suspense fallback={null}>
          <LazyProofPanel levelId={draft.levelId} onClose={close} />
        </Suspense>
      )}
      {!isProving && problems?.length === 0 && (
        <div className="app-row">
          <button type="button" className="app-button" data-kind="primary" onClick={() => setIsProving(true)}>
            {t('app:own.prove')}
          </button>
        </div>
      )}
    </Section>
  );
}
