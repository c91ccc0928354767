import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { translate } from '#i18n';
import { GameScreen } from '../../play/room/game-screen.tsx';
import { GameLayout } from '../../play/room/room-screen.tsx';
import { LinkButton } from '../../shell/controls/button.tsx';
import { NoticePage } from '../../shell/notice-page.tsx';
import { KeyGate } from '../questions/key-gate.tsx';
import { createExerciseRequest, findExercisePage } from './exercise-request.ts';
import { HandbookExercisePanel } from './handbook-exercise-panel.tsx';
import { QuestionExercisePanel } from './question-exercise-panel.tsx';

interface ExerciseScreenProps {
  readonly room: string;
  /** The URL of the page that linked to this exercise. */
  readonly back: string | null;
}

/** An unscored rack room in the state that a question or handbook page describes. */
export function ExerciseScreen(props: ExerciseScreenProps) {
  const exercise = <ExerciseRoom {...props} />;
  return findExercisePage(props.room) ? exercise : <KeyGate set="bank">{exercise}</KeyGate>;
}

function ExerciseRoom({ room, back }: ExerciseScreenProps) {
  const { t } = useTranslation('practice');
  const request = useMemo(() => createExerciseRequest({ screen: 'try', room, back }), [room, back]);
  const link = (
    <LinkButton kind="primary" size="small" href={back ?? '#/practice'}>
      {t('try.back')}
    </LinkButton>
  );
  const renderMissing = () => (
    <NoticePage tone="neutral" title={t('try.missing')} actions={link}>
      <p>{t('try.missingBody')}</p>
    </NoticePage>
  );
  return (
    <GameScreen request={request} renderRefusal={renderMissing}>
      {(game, { restart }, { about, lab }) => (
        <GameLayout
          game={game}
          onRestart={restart}
          goal={
            <section className="goal try-goal" aria-label={t('try.title')}>
              <p className="goal-title">{t('try.title')}</p>
              {link}
              <p className="goal-next">
                {'page' in about ? translate('handbook:exercise.lead', {}) : t('try.lead')}
              </p>
            </section>
          }
          aside={
            'page' in about ? (
              <HandbookExercisePanel exercise={{ game, lab, about }} page={about.page} />
            ) : (
              <QuestionExercisePanel
                exercise={{ game, lab, about }}
                labDefinition={about.setup}
                question={about.question}
              />
            )
          }
        />
      )}
    </GameScreen>
  );
}
