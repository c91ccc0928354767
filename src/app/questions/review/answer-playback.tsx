import { rooms } from 'virtual:rooms';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import {
  type Answer,
  type AnswerTrial,
  type ExamQuestion,
  getCorrectAnswer,
  listTrialsForAnswer,
  type QuestionSimulation,
} from '#exam';
import { selectTranslation } from '#i18n';
import { buildLabFromDefinition, toQuestionSetup } from '#scenarios';
import { createSandboxSession } from '../sandbox-session.ts';
import { recordTrial } from './record-trial.ts';
import { RecordingPlayer } from './recording-player.tsx';

interface Track {
  readonly trial: AnswerTrial;
  readonly role: 'chosen' | 'correct' | 'both';
}

/** Lists the trials of the chosen answer, followed by the remaining trials of the correct one. */
function listTracks(simulation: QuestionSimulation, item: ExamQuestion, answer: Answer): readonly Track[] {
  const chosen = listTrialsForAnswer(simulation, answer);
  const isChosen = ({ options }: AnswerTrial) => chosen.some((one) => one.options.join() === options.join());
  const missed = listTrialsForAnswer(simulation, getCorrectAnswer(item)).filter((trial) => !isChosen(trial));
  return [
    ...chosen.map((trial): Track => ({ trial, role: trial.isRight ? 'both' : 'chosen' })),
    ...missed.map((trial): Track => ({ trial, role: 'correct' })),
  ];
}

/** Plays the chosen answer and the correct answer to a built-in question in the cluster view. */
export function AnswerPlayback({ item, answer }: { readonly item: ExamQuestion; readonly answer: Answer }) {
  const { t, i18n } = useTranslation('practice');
  const { lab, session, tracks, steps } = useMemo(() => prepare(item, answer), [item, answer]);
  const [index, setIndex] = useState(0);
  const track = tracks[index];
  const recording = useMemo(() => track && recordTrial(lab, steps, track.trial), [lab, steps, track]);
  const text = selectTranslation(item.text, i18n.language);
  const describe = ({ options: [first = '', ...others] }: Pick<AnswerTrial, 'options'>) =>
    item.kind === 'match'
      ? `${text?.options[first]} → ${text?.partners?.[others[0] ?? '']}`
      : [first, ...others].map((id) => text?.options[id]).join(item.kind === 'sequence' ? ' → ' : ' + ');
  // The explanations of the options in an ordering question describe the correct order.
  const played = item.kind === 'sequence' ? [] : (track?.trial.options ?? []);
  const subjectOf = (id: string): string => {
    if (item.kind === 'match') return t('review.correctMatch', { match: describe({ options: [id, id] }) });
    return played.length > 1 ? (text?.options[id] ?? '') : '';
  };
  const explanations = played
    .slice(0, item.kind === 'match' ? 1 : undefined)
    .map((id) => ({ subject: subjectOf(id), text: text?.why[id] ?? '' }));
  return (
    <div className="playback">
      <fieldset className="playback-tracks">
        <legend className="u-hidden">{t('review.tracks')}</legend>
        {tracks.map(({ trial, role }, place) => (
          <label key={trial.options.join()}>
            <input type="radio" name="track" checked={place === index} onChange={() => setIndex(place)} />
            <span>
              <strong>{t(`review.role.${role}`)}</strong> {describe(trial)}
            </span>
          </label>
        ))}
      </fieldset>
      {recording !== undefined && (
        <RecordingPlayer key={index} session={session} recording={recording} explanations={explanations} />
      )}
    </div>
  );
}

function prepare(item: ExamQuestion, answer: Answer) {
  const simulation = rooms[item.id];
  if (simulation === undefined) throw new Error(`${item.id} has no simulation`);
  const built = buildLabFromDefinition(toQuestionSetup(simulation));
  if (!built.ok) throw new Error(`${item.id}: ${built.error}`);
  return {
    lab: built.value,
    session: createSandboxSession('playback', built.value, {}, null),
    tracks: listTracks(simulation, item, answer),
    steps: simulation.steps ?? [],
  };
}
