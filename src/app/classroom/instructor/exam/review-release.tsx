import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ExamSessionOverview } from '#exam';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { ConfirmDialog } from '../../../shell/controls/dialog.tsx';

/** A button that lets candidates review their answers before the exam session closes. */
export function ReleaseAnswerReviewButton({
  overview,
  onRelease,
}: {
  readonly overview: ExamSessionOverview;
  readonly onRelease: () => void;
}) {
  const { t } = useTranslation(['class', 'exam-session']);
  const [isConfirming, setConfirming] = useState(false);
  const unfinished = overview.candidates.filter((candidate) => !candidate.now.isOver).length;
  return (
    <div className="class-tools">
      <ActionButton size="small" onPress={() => setConfirming(true)}>
        {t('review.release')}
      </ActionButton>
      <span className="class-quiet">{t('review.held')}</span>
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
