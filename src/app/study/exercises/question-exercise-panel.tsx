import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { ExamQuestion } from '#exam';
import { selectTranslation } from '#i18n';
import { createStepRunner, type LabDefinition, previewStepCommands, type ScenarioStep } from '#scenarios';
import { Card } from '../../shell/controls/card.tsx';
import { CaseStudyPanel } from '../questions/case-study-panel.tsx';
import { describeStep } from '../questions/describe-step.ts';
import { Exhibit } from '../questions/exhibit/exhibit.tsx';
import { QuestionStem } from '../questions/question-stem.tsx';
import type { Exercise } from './exercise-request.ts';
import { exerciseToScenarioLab } from './exercise-steps.ts';
import { SuggestedAction } from './suggested-action.tsx';
import './try.css';

/**
 * The side panel of a question's exercise. It lists the question's steps and options, each with a button that
 * runs it.
 */
export function QuestionExercisePanel({
  exercise,
  labDefinition,
  question,
}: {
  readonly exercise: Exercise;
  readonly labDefinition: LabDefinition;
  readonly question: ExamQuestion;
}) {
  const { t, i18n } = useTranslation('practice');
  const { lab } = exercise;
  const text = selectTranslation(question.text, i18n.language);
  const stepCommands = useMemo(() => previewStepCommands(lab, labDefinition.steps), [lab, labDefinition]);
  const steps = labDefinition.steps.flatMap((step, index) => {
    const words = describeStep(step, stepCommands[index] ?? [], t);
    return words === '' ? [] : [{ step, words, key: `${index} ${words}` }];
  });
  const optionSteps = Object.entries(labDefinition.deeds);
  return (
    <section className="side-part" aria-labelledby="try-question">
      <h2 className="app-eyebrow" id="try-question">
        {t('try.question')}
      </h2>
      <Card className="try-panel">
        {text?.story !== undefined && <CaseStudyPanel story={text.story} isOpen={false} />}
        <QuestionStem text={text?.question} />
        {/* A picture would only repeat what the exercise itself shows. */}
        {text?.exhibitLines !== undefined && <Exhibit item={question} />}
        {steps.length > 0 && (
          <>
            <h3>{t('try.steps')}</h3>
            <ol>
              {steps.map(({ step, words, key }) => (
                <SuggestedAction key={key} label={words} onRun={() => play(exercise, [step])} />
              ))}
            </ol>
          </>
        )}
        {optionSteps.length > 0 && (
          <>
            <h3>{t('try.deeds')}</h3>
            <ul>
              {optionSteps.map(([id, list]) => (
                <SuggestedAction
                  key={id}
                  label={text?.options[id] ?? id}
                  onRun={() => play(exercise, list)}
                />
              ))}
            </ul>
          </>
        )}
      </Card>
    </section>
  );
}

function play(exercise: Exercise, steps: readonly ScenarioStep[]): void {
  const runStep = createStepRunner(exerciseToScenarioLab(exercise));
  for (const step of steps) runStep(step);
}
