import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Session } from '#session';
import { handbookDemos, runDemoSteps } from '../../handbook/demos/handbook-demos.ts';
import { HandbookMarkdown } from '../../handbook/handbook-markdown.tsx';
import type { HandbookPageMetadata } from '../../handbook/pages.ts';
import { clearNotices, showNotice } from '../../play/messages/notices.ts';
import { Card } from '../../shell/controls/card.tsx';
import type { Exercise } from './exercise-request.ts';
import { exerciseToScenarioLab } from './exercise-steps.ts';
import { SuggestedAction } from './suggested-action.tsx';

/** The side panel of a handbook exercise. It describes the starting state and suggests actions. */
export function HandbookExercisePanel({
  exercise,
  page,
}: {
  readonly exercise: Exercise;
  readonly page: HandbookPageMetadata;
}) {
  const { t } = useTranslation('handbook');
  const lines = t(`room.${page.room}.acts`).split('\n');
  const { completed, markCompleted } = useCompletedSteps(exercise.game.session);
  const act = (index: number) => {
    clearNotices();
    const steps = handbookDemos[page.room].acts[index] ?? [];
    if (runDemoSteps(exerciseToScenarioLab(exercise), steps) === null) markCompleted(index);
    else showNotice('refused', t('exercise.otherwise'));
  };
  return (
    <section className="side-part" aria-labelledby="try-page">
      <h2 className="app-eyebrow" id="try-page">
        {t(`page.${page.id}.title`)}
      </h2>
      <Card className="try-panel">
        <h3>{t('exercise.start')}</h3>
        <HandbookMarkdown text={t(`room.${page.room}.state`)} />
        <h3>{t('exercise.acts')}</h3>
        <ol>
          {lines.map((line, index) => (
            <SuggestedAction
              key={line}
              label={`${index + 1}. ${line.replaceAll('`', '')}`}
              isCompleted={completed.some((step) => step.index === index)}
              onRun={() => act(index)}
            />
          ))}
        </ol>
      </Card>
    </section>
  );
}

interface CompletedStep {
  readonly index: number;
  /** The log length and simulated time after the step. */
  readonly logLength: number;
  readonly at: number;
}

/** Tracks the steps that have run. Undoing a step marks it as incomplete again. */
function useCompletedSteps(session: Session) {
  const [completed, setCompleted] = useState<readonly CompletedStep[]>([]);
  useEffect(
    () =>
      session.subscribe(({ jump, world }) => {
        if (!jump) return;
        const { length } = session.log();
        setCompleted((steps) => steps.filter(({ logLength, at }) => logLength <= length && at <= world.now));
      }),
    [session],
  );
  const markCompleted = (index: number) => {
    const step = { index, logLength: session.log().length, at: session.frame().world.now };
    setCompleted((steps) => [...steps, step]);
  };
  return { completed, markCompleted };
}
