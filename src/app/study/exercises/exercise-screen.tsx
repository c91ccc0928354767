import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { translate } from '#i18n';
import { useServices } from '../../platform/services.ts';
import { GameLayout } from '../../play/room/room-screen.tsx';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { NoticePage } from '../../shell/notice-page.tsx';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';
import { HandbookSandboxPanel } from './handbook-sandbox-panel.tsx';
import { discardSandboxProgress, openSandbox } from './open-sandbox.ts';
import { QuestionSandboxPanel } from './question-sandbox-panel.tsx';

interface ExerciseScreenProps {
  readonly room: string;
  /** The URL of the page that linked to this sandbox. */
  readonly back: string | null;
}

/** An unscored rack room in the state that a question or handbook page describes. */
export function ExerciseScreen({ room, back }: ExerciseScreenProps) {
  const { t } = useTranslation('practice');
  const services = useServices();
  const [attempt, setAttempt] = useState(0);
  const entry = useResolvedValue(
    async () => ({ trial: await openSandbox(services, { screen: 'try', room, back }) }),
    `${room} ${attempt}`,
  );
  useEffect(() => discardSandboxProgress, []);
  const link = (
    <a className="app-button" data-kind="primary" data-size="small" href={back ?? '#/practice'}>
      {t('try.back')}
    </a>
  );
  if (entry === null) return <LoadingScreen />;
  if (entry.trial === null)
    return (
      <NoticePage tone="neutral" title={t('try.missing')} actions={link}>
        <p>{t('try.missingBody')}</p>
      </NoticePage>
    );
  const { trial } = entry;
  const { about } = trial;
  const restart = () => {
    discardSandboxProgress();
    setAttempt((count) => count + 1);
  };
  return (
    <GameLayout
      key={attempt}
      game={trial.game}
      onRestart={restart}
      goal={
        <section className="goal try-goal" aria-label={t('try.title')}>
          <p className="goal-title">{t('try.title')}</p>
          {link}
          <p className="goal-next">
            {'page' in about ? translate('handbook:trial.lead', {}) : t('try.lead')}
          </p>
        </section>
      }
      aside={
        'page' in about ? (
          <HandbookSandboxPanel sandbox={trial} page={about.page} />
        ) : (
          <QuestionSandboxPanel sandbox={trial} labDefinition={about.setup} question={about.question} />
        )
      }
    />
  );
}
