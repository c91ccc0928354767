import { useMemo, useState } from 'react';
import { createPortal } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { findAnswerHints, getLevelActivity, type ObjectiveView } from '#session';
import type { Game } from '../../game/game.ts';
import { useHasSeenAnswer } from '../../game/use-seen-answer.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { ConfirmDialog } from '../../shell/controls/dialog.tsx';

/** The button that reveals an objective's next hint. In a graded case, it warns before it gives the answer. */
export function NextHint(props: {
  readonly game: Game;
  readonly view: ObjectiveView;
  readonly title: string;
}) {
  const { t } = useTranslation('room');
  const { game, view, title: objective } = props;
  const { director, grading, can, session } = game;
  const [isConfirming, setConfirming] = useState(false);
  const hasForfeited = useHasSeenAnswer(game);
  const answerHint = useMemo(() => findAnswerHints(session.level)[view.id], [session, view.id]);
  const isAnswerNext = view.hintsShown + 1 === answerHint;
  if (isAnswerNext && !can.answerHint) return <p className="hint-cost">{t('objectives.answer.off')}</p>;
  const hasCost = grading !== null && answerHint !== undefined && can.answerHint;
  const warns = hasCost && isAnswerNext && !hasForfeited;
  const label = view.hintsShown === 0 ? 'hint' : 'moreHint';
  const reveal = () => {
    setConfirming(false);
    director.revealHint(view.id);
  };
  return (
    <>
      {view.hintsShown < view.hints && (
        <ActionButton
          size="small"
          aria-label={t(`objectives.${label}For`, { objective })}
          onPress={warns ? () => setConfirming(true) : reveal}
        >
          {t(`objectives.${label}`)}
        </ActionButton>
      )}
      <p className="hint-cost" hidden={!getLevelActivity(session.level).hasSimulation}>
        {t(
          hasForfeited
            ? 'objectives.answer.forfeited'
            : hasCost
              ? 'objectives.answer.cost'
              : 'objectives.hintCost',
        )}
      </p>
      {/* A narrow window hides the side panel, which would also hide a modal dialog inside it. */}
      {isConfirming &&
        createPortal(
          <ConfirmDialog
            title={t('objectives.answer.title')}
            body={t('objectives.answer.body')}
            confirm={t('objectives.answer.confirm')}
            onConfirm={reveal}
            onCancel={() => setConfirming(false)}
          />,
          document.body,
        )}
    </>
  );
}
