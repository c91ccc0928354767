import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ExamSessionOverview } from '#exam';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { ConfirmDialog } from '../../../shell/controls/dialog.tsx';

interface ReviewStatusProps {
  readonly overview: ExamSessionOverview;
  readonly onRelease: () => void;
}

/** Explains why the answer review is withheld, and offers to release it if that is the instructor's choice. */
export function ReviewStatus({ overview, onRelease }: ReviewStatusProps) {
  const { t } = useTranslation(['exam-session', 'assessment']);
  const { facts, isReviewHeld, isReviewReleased, sharedWith } = overview;
  if (facts.exam.assessment === 'pretest')
    return <p className="class-quiet">{t('assessment:class.reviewHeld')}</p>;
  const papers = [...new Set(sharedWith.map((title) => title ?? t('shared.foreign')))].join('; ');
  return (
    <>
      {isReviewHeld && isReviewReleased && <p className="class-quiet">{t('review.released')}</p>}
      {isReviewHeld && !isReviewReleased && <ReleaseButton overview={overview} onRelease={onRelease} />}
      {papers !== '' && <p className="class-quiet">{t('shared.instructor', { papers })}</p>}
    </>
  );
}

/** A button that lets candidates review their answers before the exam session closes. */
function ReleaseButton({ overview, onRelease }: ReviewStatusProps) {
  const { t } = useTranslation(['class', 'exam-session']);
  const [isConfirming, setConfirming] = useState(false);
  const unfinished = overview.candidates.filter((candidate) => !candidate.now.isOver).length;
  return (
    <div className="class-tools">
      <ActionButton size="small" onPress={() => setConfirming(true)}>
        {t('review.release')}
      </ActionButton>
      <span className="class-quiet">{t(overview.course ? 'exam-session:course.held' : 'review.held')}</span>
      {isConfirming && (
        <ConfirmDialog
          title={t('review.confirmTitle')}
          body={t(overview.course ? 'exam-session:course.release' : 'review.confirmBody', { unfinished })}
          confirm={t('review.release')}
          onCancel={() => setConfirming(false)}
          onConfirm={() => {
            setConfirming(false);
            onRelease();
          }}
        />
      )}
    </div>
  );
}
