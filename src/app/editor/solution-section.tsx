import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { recordFaultyRun, recordSolutionSteps } from '#authoring';
import { reportAsItStands, type Session } from '#session';
import { ActionButton } from '../shell/controls/button.tsx';
import { createAppendEdits, isPlayable } from './draft.ts';
import { EditorPlayModeButton } from './hardware-section.tsx';
import { nextUnusedId } from './objectives-section.tsx';
import { PendingRecordingPrompt } from './pending-recording.tsx';
import { addGeneratedFaultyRuns } from './search-faulty-runs.ts';
import { EditorSection, RemoveButton } from './section.tsx';
import { useLevelDraft } from './use-level-draft.ts';

/** Manages the reference solution and the faulty runs, which the author records by playing the level. */
export function SolutionSection() {
  const { t } = useTranslation(['editor', 'app']);
  const { draft, state } = useLevelDraft();
  const { solution, mistakes } = state;
  const saveAsSolution = (session: Session) =>
    draft.edit([{ file: 'solution.yaml', path: ['steps'], value: recordSolutionSteps(session) }]);
  const saveAsFaultyRun = (session: Session) => {
    const id = nextUnusedId(
      'mistake',
      mistakes.map((one) => one.id),
    );
    const { mistake, solutionEdits } = recordFaultyRun(session, id, solution);
    draft.edit([
      ...solutionEdits.map((edit) => ({ file: 'solution.yaml', ...edit })),
      ...createAppendEdits('blunders.yaml', ['blunders'], mistakes, [mistake]),
    ]);
  };
  return (
    <EditorSection
      id="solution"
      values={['solution.yaml/', 'blunders.yaml/']}
      title={t('editor:solution.title')}
      text={t('editor:solution.text')}
    >
      <p>
        {solution.length === 0
          ? t('editor:solution.none')
          : t('editor:solution.steps', { count: solution.length })}
      </p>
      <PendingRecordingPrompt
        mode="solve"
        text={(session) => {
          const { outcome, medal } = reportAsItStands(session);
          return t('editor:pending.solve', {
            outcome: t(`editor:outcome.${outcome}`),
            medal: t(`app:medal.${medal}`),
          });
        }}
        actions={[
          { text: t('editor:pending.asSolution'), apply: saveAsSolution },
          ...(solution.length === 0 ? [] : [{ text: t('editor:pending.asMistake'), apply: saveAsFaultyRun }]),
        ]}
      />
      <EditorPlayModeButton mode="solve" text={t('editor:solution.open')} />
      <FaultyRuns />
    </EditorSection>
  );
}

function FaultyRuns() {
  const { t } = useTranslation(['editor', 'app']);
  const { draft, state } = useLevelDraft();
  const [search, setSearch] = useState<'idle' | 'running' | number>('idle');
  const { mistakes, solution } = state;
  const find = async () => {
    setSearch('running');
    setSearch(await addGeneratedFaultyRuns(draft));
  };
  return (
    <>
      <ul className="editor-list">
        {mistakes.map(({ id, expect }, index) => (
          <li key={id} className="app-row">
            <span>
              {t('editor:solution.mistake', {
                id,
                outcome: t(`editor:outcome.${expect?.outcome ?? 'lost'}`),
                medal: t(`app:medal.${expect?.medal ?? 'none'}`),
              })}
            </span>
            <RemoveButton
              name={id}
              section="solution"
              onRemove={() => {
                draft.edit([{ file: 'blunders.yaml', path: ['blunders', index], value: undefined }]);
              }}
            />
          </li>
        ))}
      </ul>
      {solution.length > 0 && isPlayable(state) && (
        <div className="app-row">
          <ActionButton isDisabled={search === 'running'} onPress={() => void find()}>
            {t('editor:solution.find')}
          </ActionButton>
        </div>
      )}
      <p role="status">
        {search === 'running' && t('editor:solution.finding')}
        {search === 0 && t('editor:solution.notFound')}
        {typeof search === 'number' && search > 0 && t('editor:solution.found', { count: search })}
      </p>
    </>
  );
}
