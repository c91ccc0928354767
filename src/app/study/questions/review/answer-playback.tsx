import { rooms } from 'virtual:rooms';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import {
  type Answer,
  type AnswerTest,
  type ExamQuestion,
  getCorrectAnswer,
  listTestsForAnswer,
  type QuestionSimulation,
} from '#exam';
import { selectTranslation } from '#i18n';
import { buildLabFromDefinition, type ScenarioLab, toQuestionSetup } from '#scenarios';
import { RadioGroupField } from '../../../shell/controls/choice.tsx';
import { createScenarioSession } from '../scenario-session.ts';
import { trimGoal } from './goal-steps.ts';
import { type Recording, recordPlayback } from './record-playback.ts';
import { RecordingPlayer } from './recording-player.tsx';
import { type Contrast, includesOptions } from './select-contrast.ts';

interface Track {
  readonly test: AnswerTest;
  readonly recording: Recording;
  readonly role: 'chosen' | 'correct' | 'both' | 'example';
}

export interface AnswerPlaybackProps {
  readonly item: ExamQuestion;
  readonly answer: Answer;
  readonly contrast: Contrast;
}

/** Records the incorrect and the correct answer. The candidate's own choice is listed first. */
function recordTracks(
  lab: ScenarioLab,
  simulation: QuestionSimulation,
  { item, answer, contrast }: AnswerPlaybackProps,
): readonly Track[] {
  const isChosen = ({ options }: Pick<AnswerTest, 'options'>) => includesOptions(item, answer, options);
  const record = (test: AnswerTest, role: Track['role']): Track => ({
    test,
    role,
    recording: recordPlayback(lab, simulation.steps ?? [], test),
  });
  const incorrect = listTestsForAnswer(simulation, contrast.options).map((test) =>
    record(test, isChosen(test) ? 'chosen' : 'example'),
  );
  const checks = trimGoal(simulation.goal ?? [], incorrect[0]?.recording.testStepsRun ?? 0);
  const correct = listTestsForAnswer(simulation, getCorrectAnswer(item)).map((test) =>
    record({ ...test, checks }, isChosen(test) ? 'both' : 'correct'),
  );
  return isChosen(contrast) ? [...incorrect, ...correct] : [...correct, ...incorrect];
}

/** Plays an incorrect answer and the correct answer to a built-in question in the cluster view. */
export function AnswerPlayback(props: AnswerPlaybackProps) {
  const { t, i18n } = useTranslation('practice');
  const { item, contrast } = props;
  const [{ session, tracks }] = useState(() => prepare(props));
  const [index, setIndex] = useState(0);
  const track = tracks[index];
  const text = selectTranslation(item.text, i18n.language);
  const describe = ({ options }: AnswerTest) =>
    options.map((id) => text?.options[id]).join(item.kind === 'sequence' ? ' → ' : ' + ');
  // The explanations of the options in an ordering question describe the correct order.
  const played = item.kind === 'sequence' ? [] : (track?.test.options ?? []);
  const explanations = played.map((id) => ({
    subject: played.length > 1 ? (text?.options[id] ?? '') : '',
    text: text?.why[id] ?? '',
  }));
  return (
    <div className="playback">
      <RadioGroupField
        className="playback-tracks"
        aria-label={t('review.tracks')}
        size="small"
        options={tracks.map(({ test, role }, place) => ({
          id: place,
          label: (
            <>
              <strong>{t(`review.role.${role}`)}</strong> {describe(test)}
            </>
          ),
        }))}
        value={index}
        onChange={setIndex}
      />
      {track !== undefined && (
        <RecordingPlayer
          key={index}
          session={session}
          recording={track.recording}
          group={contrast.group}
          explanations={explanations}
        />
      )}
    </div>
  );
}

function prepare(props: AnswerPlaybackProps) {
  const { id } = props.item;
  const simulation = rooms[id];
  if (simulation === undefined) throw new Error(`${id} has no simulation`);
  const built = buildLabFromDefinition(toQuestionSetup(simulation));
  if (!built.ok) throw new Error(`${id}: ${built.error}`);
  return {
    tracks: recordTracks(built.value, simulation, props),
    session: createScenarioSession('playback', built.value, {}, null),
  };
}
