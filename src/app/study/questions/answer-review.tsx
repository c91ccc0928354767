import { Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Answer, ExamQuestion } from '#exam';
import { lazyView } from '#ui';
import { isFromClassServer } from '../../platform/routes/page-host.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { ModalDialog } from '../../shell/controls/dialog.tsx';
import { ErrorBoundary } from '../../shell/error-boundary.tsx';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';
import { useKeyHold } from './key-hold.ts';
import { loadBuiltInQuestion } from './retired-questions.ts';
import type { AnswerPlaybackProps } from './review/answer-playback.tsx';
import { OutsideForm } from './review/outside-form.tsx';
import { loadContrasts, selectContrast } from './review/select-contrast.ts';
import { TryItLink } from './try-it.tsx';
import './review/review.css';

const References = lazyView(async () => (await import('./review/references.tsx')).References);

const AnswerPlayback = lazyView(async () => (await import('./review/answer-playback.tsx')).AnswerPlayback);

interface AnswerReviewProps {
  readonly item: ExamQuestion;
  readonly answer: Answer;
}

/** A class server can begin to withhold these files at any time, and the review must stay readable without them. */
const loadSimulation = (id: string) =>
  Promise.all([loadBuiltInQuestion(id), loadContrasts(id)]).catch((error: unknown) => {
    if (isFromClassServer()) return null;
    throw error;
  });

/** Offers ways to study a question after it has been answered. Only built-in questions can be simulated. */
export function AnswerReview({ item, answer }: AnswerReviewProps) {
  const { t } = useTranslation(['practice', 'exam-session']);
  const hold = useKeyHold('bank');
  const load = async () => (hold === null ? loadSimulation(item.id) : null);
  const [builtIn = null, contrasts = {}] = useResolvedValue(load, `${item.id} ${hold === null}`) ?? [];
  const contrast = selectContrast(contrasts, item, answer);
  // Questions from an earlier release's results have no references of their own.
  const reference = item.reference ?? builtIn?.reference;
  return (
    <div className="answer-review">
      {reference !== undefined && (
        <ErrorBoundary name={t('review.source')}>
          <Suspense>
            <References reference={reference} />
          </Suspense>
        </ErrorBoundary>
      )}
      {reference?.isSourceOnly && <p>{t('review.sourceOnly')}</p>}
      {hold && <p>{t('exam-session:withheld.review')}</p>}
      {builtIn !== null && !reference?.isSourceOnly && (
        <div className="app-row">
          {contrast !== null && <WatchButton item={item} answer={answer} contrast={contrast} />}
          <TryItLink id={item.id} />
        </div>
      )}
    </div>
  );
}

function WatchButton(props: AnswerPlaybackProps) {
  const { t } = useTranslation(['practice', 'app']);
  const [isOpen, setOpen] = useState(false);
  const close = () => setOpen(false);
  const dialog = (
    <ModalDialog title={t('review.watch')} size="page" onClose={close}>
      <ActionButton className="playback-close" size="small" onPress={close}>
        {t('app:shell.close')}
      </ActionButton>
      <ErrorBoundary name={t('review.watch')}>
        <Suspense fallback={<p role="status">{t('app:shell.loading')}</p>}>
          <AnswerPlayback {...props} />
        </Suspense>
      </ErrorBoundary>
    </ModalDialog>
  );
  return (
    <>
      <ActionButton size="small" onPress={() => setOpen(true)}>
        {t('review.watch')}
      </ActionButton>
      {isOpen && <OutsideForm>{dialog}</OutsideForm>}
    </>
  );
}
