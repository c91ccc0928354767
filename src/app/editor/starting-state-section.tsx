import { useTranslation } from 'react-i18next';
import {
  computeStartingStateEdits,
  listStartingStateIds,
  recordSetupSteps,
  type StartingStateId,
  startingStates,
  withRecordedTools,
} from '#authoring';
import { getGenerationRules } from '#domain/selectors';
import type { LevelFileInput } from '#levels';
import { ActionButton } from '../shell/controls/button.tsx';
import { createAppendEdits } from './draft.ts';
import { toLevelKey } from './draft-errors.ts';
import { LevelSelectField } from './fields.tsx';
import { EditorPlayModeButton } from './hardware-section.tsx';
import { PendingRecordingPrompt } from './pending-recording.tsx';
import { EditorSection, focusSection } from './section.tsx';
import { useLevelDraft } from './use-level-draft.ts';

/** Edits the level's starting state, which consists of presets and any recorded setup steps. */
export function StartingStateSection() {
  const { t } = useTranslation('editor');
  const { draft, state } = useLevelDraft();
  const { past } = state.level;
  const { isServerCore } = getGenerationRules(state.level);
  const steps = past?.steps ?? [];
  const edit = (path: readonly string[], value: unknown) => ({ file: 'level.yaml', path, value });
  return (
    <EditorSection id="start" values={[toLevelKey(['past'])]} title={t('start.title')} text={t('start.text')}>
      {suitsPresets(state.level) && <PresetField />}
      {steps.length > 0 && (
        <div className="app-row">
          <p>{t('start.steps', { count: steps.length })}</p>
          <ActionButton
            size="small"
            onPress={() => {
              draft.edit([edit(['past', 'steps'], undefined)]);
              focusSection('start');
            }}
          >
            {t('start.clear')}
          </ActionButton>
        </div>
      )}
      <PendingRecordingPrompt
        mode="start"
        text={() => t('pending.start')}
        actions={[
          {
            text: t('pending.take'),
            apply: (session) => {
              const played = recordSetupSteps(session);
              draft.edit([
                ...(past === undefined ? [edit(['past'], {})] : []),
                ...createAppendEdits('level.yaml', ['past', 'steps'], steps, played.steps),
                edit(['past', 'lasts'], played.lasts),
                ...(isServerCore
                  ? []
                  : [edit(['tools'], withRecordedTools(state.level.tools ?? [], session))]),
              ]);
            },
          },
        ]}
      />
      <EditorPlayModeButton mode="start" text={t('start.open')} />
    </EditorSection>
  );
}

/** The presets name their servers, so they cannot be combined with the setup steps of a cluster with other names. */
const suitsPresets = ({ past, computers = [] }: LevelFileInput): boolean =>
  (past?.steps ?? []).length === 0 ||
  (past?.presets ?? []).length > 0 ||
  computers.some(({ name }) => name === 'NODE1');

function PresetField() {
  const { t } = useTranslation('editor');
  const { draft, state } = useLevelDraft();
  const { past } = state.level;
  const ids = listStartingStateIds(state.level);
  const chosen: StartingStateId | 'own' =
    ids.find((id) => startingStates[id].presets.join() === (past?.presets ?? []).join()) ?? 'own';
  return (
    <>
      <LevelSelectField
        label={t('start.ready')}
        valueKeys={[toLevelKey(['past', 'presets']), 'presets/']}
        value={chosen}
        options={[
          ...ids.map((id) => ({ id: id as StartingStateId | 'own', label: t(`start.combination.${id}`) })),
          ...(chosen === 'own' ? [{ id: chosen, label: t('start.own') }] : []),
        ]}
        onChange={(id) => {
          if (id === 'own') return;
          draft.edit(
            computeStartingStateEdits(state.level, id).map((one) => ({ file: 'level.yaml', ...one })),
          );
        }}
      />
      <p className="app-hint">{t('start.needs')}</p>
    </>
  );
}
