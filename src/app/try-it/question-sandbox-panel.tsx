import { stock } from 'virtual:items';
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { describeCommand, faultTargetName, formatPortLabel } from '#content';
import type { Command } from '#domain';
import { formatDuration, selectTranslation, translate } from '#i18n';
import {
  createStepRunner,
  type LabDefinition,
  previewStepCommands,
  type ScenarioStep,
  timeSpanToMs,
} from '#scenarios';
import { CaseStudyPanel } from '../questions/case-study-panel.tsx';
import type { Sandbox } from './open-sandbox.ts';
import { sandboxToScenarioLab } from './sandbox-step-context.ts';
import { SuggestedAction } from './suggested-action.tsx';
import './try.css';

/**
 * The side panel of a question's sandbox. It lists the question's steps and options, each with a button that
 * runs it.
 */
export function QuestionSandboxPanel({
  sandbox: trial,
  labDefinition: room,
  name,
}: {
  readonly sandbox: Sandbox;
  readonly labDefinition: LabDefinition;
  readonly name: string;
}) {
  const { t, i18n } = useTranslation('practice');
  const { lab } = trial;
  const text = selectTranslation(stock.items.find(({ id }) => id === name)?.text ?? {}, i18n.language);
  const stepCommands = useMemo(() => previewStepCommands(lab, room.steps), [lab, room]);
  const steps = room.steps.flatMap((step, index) => {
    const words = stepLabel(step, stepCommands[index] ?? [], t);
    return words === '' ? [] : [{ step, words, key: `${index} ${words}` }];
  });
  const optionSteps = Object.entries(room.deeds);
  return (
    <section className="side-part" aria-labelledby="try-question">
      <h2 className="app-eyebrow" id="try-question">
        {t('try.question')}
      </h2>
      <div className="app-card try-panel">
        {text?.story !== undefined && <CaseStudyPanel story={text.story} isOpen={false} />}
        <p>{text?.question}</p>
        {steps.length > 0 && (
          <>
            <h3>{t('try.steps')}</h3>
            <ol>
              {steps.map(({ step, words, key }) => (
                <SuggestedAction key={key} label={words} onRun={() => play(trial, [step])} />
              ))}
            </ol>
          </>
        )}
        {optionSteps.length > 0 && (
          <>
            <h3>{t('try.deeds')}</h3>
            <ul>
              {optionSteps.map(([id, list]) => (
                <SuggestedAction key={id} label={text?.options[id] ?? id} onRun={() => play(trial, list)} />
              ))}
            </ul>
          </>
        )}
      </div>
    </section>
  );
}

function play(trial: Sandbox, steps: readonly ScenarioStep[]): void {
  const runStep = createStepRunner(sandboxToScenarioLab(trial));
  for (const step of steps) runStep(step);
}

type PracticeTranslate = ReturnType<typeof useTranslation<'practice'>>['t'];

/** Returns a localized description of a step, or an empty string if the step only checks something. */
function stepLabel(step: ScenarioStep, commands: readonly Command[], t: PracticeTranslate): string {
  const { run, wait, within, always, never, create, at, clock } = step;
  if (run !== undefined)
    return typeof run === 'string' ? run : [run.line, run.on].filter(Boolean).join(' · ');
  const span = wait ?? within?.time ?? always?.for ?? never?.for;
  if (span !== undefined) return t('try.wait', { duration: formatDuration(timeSpanToMs(span)) });
  if (at !== undefined) return t('try.until', { duration: formatDuration(timeSpanToMs(at)) });
  if (clock !== undefined) return t('try.clock', { clock });
  if (create?.evs !== undefined) {
    const evs = typeof create.evs === 'string' ? create.evs : create.evs.name;
    return t('try.createEvs', { evs });
  }
  return commands.map(commandLabel).join('; ');
}

function commandLabel(command: Command): string {
  if (command.type !== 'injectFault' && command.type !== 'healFault')
    return describeCommand(command, translate);
  const targetLabel = faultTargetName(command.target, (port) => formatPortLabel(port, translate));
  const fault = [translate(`values:faultKind.${command.fault}`, {}), targetLabel].filter(Boolean).join(', ');
  return translate(command.type === 'injectFault' ? 'practice:try.fault' : 'practice:try.heal', { fault });
}
