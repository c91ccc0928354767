import { stock } from 'virtual:items';
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { describeCommand, portWords, targetName } from '#content';
import type { Command } from '#domain';
import { formatDuration, textsFor, translate } from '#i18n';
import { foresee, type GivenRoom, type Step, spanMs, stepsIn } from '#scenarios';
import { CaseStory } from '../questions/case-story.tsx';
import { Deed } from './deed.tsx';
import type { Trial } from './enter-trial.ts';
import { liveLab } from './live-lab.ts';
import './try.css';

/**
 * The side panel of a question's sandbox. It lists the question's steps and options, each with a button that
 * runs it.
 */
export function TrialPanel({
  trial,
  room,
  name,
}: {
  readonly trial: Trial;
  readonly room: GivenRoom;
  readonly name: string;
}) {
  const { t, i18n } = useTranslation('practice');
  const { lab } = trial;
  const text = textsFor(stock.items.find(({ id }) => id === name)?.text ?? {}, i18n.language);
  const wanted = useMemo(() => foresee(lab, room.steps), [lab, room]);
  const steps = room.steps.flatMap((step, index) => {
    const words = wordsOf(step, wanted[index] ?? [], t);
    return words === '' ? [] : [{ step, words, key: `${index} ${words}` }];
  });
  const deeds = Object.entries(room.deeds);
  return (
    <section className="side-part" aria-labelledby="try-question">
      <h2 className="app-eyebrow" id="try-question">
        {t('try.question')}
      </h2>
      <div className="app-card try-panel">
        {text?.story !== undefined && <CaseStory story={text.story} isOpen={false} />}
        <p>{text?.question}</p>
        {steps.length > 0 && (
          <>
            <h3>{t('try.steps')}</h3>
            <ol>
              {steps.map(({ step, words, key }) => (
                <Deed key={key} words={words} onDo={() => play(trial, [step])} />
              ))}
            </ol>
          </>
        )}
        {deeds.length > 0 && (
          <>
            <h3>{t('try.deeds')}</h3>
            <ul>
              {deeds.map(([id, list]) => (
                <Deed key={id} words={text?.options[id] ?? id} onDo={() => play(trial, list)} />
              ))}
            </ul>
          </>
        )}
      </div>
    </section>
  );
}

function play(trial: Trial, steps: readonly Step[]): void {
  const take = stepsIn(liveLab(trial));
  for (const step of steps) take(step);
}

type Words = ReturnType<typeof useTranslation<'practice'>>['t'];

/** Returns a localized description of a step, or an empty string if the step only checks something. */
function wordsOf(step: Step, commands: readonly Command[], t: Words): string {
  const { run, wait, within, always, never, create, at, clock } = step;
  if (run !== undefined)
    return typeof run === 'string' ? run : [run.line, run.on].filter(Boolean).join(' · ');
  const span = wait ?? within?.time ?? always?.for ?? never?.for;
  if (span !== undefined) return t('try.wait', { duration: formatDuration(spanMs(span)) });
  if (at !== undefined) return t('try.until', { duration: formatDuration(spanMs(at)) });
  if (clock !== undefined) return t('try.clock', { clock });
  if (create?.evs !== undefined) {
    const evs = typeof create.evs === 'string' ? create.evs : create.evs.name;
    return t('try.createEvs', { evs });
  }
  return commands.map(inWords).join('; ');
}

function inWords(command: Command): string {
  if (command.type !== 'injectFault' && command.type !== 'healFault')
    return describeCommand(command, translate);
  const hit = targetName(command.target, (port) => portWords(port, translate));
  const fault = [translate(`events:value.faultKind.${command.fault}`, {}), hit].filter(Boolean).join(', ');
  return translate(command.type === 'injectFault' ? 'practice:try.fault' : 'practice:try.heal', { fault });
}
