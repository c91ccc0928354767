import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { computeHardwareEdits, type EditorPlayMode } from '#authoring';
import type { LocalizedLevelError } from '../game/custom-levels/import-levels.ts';
import { LevelErrorList } from '../game/custom-levels/level-problems.tsx';
import { navigate } from '../platform/routes/use-route.ts';
import { toEditorPlayLevelId } from '../platform/store/custom-level-index.ts';
import { ActionButton } from '../shell/controls/button.tsx';
import { toLevelKey } from './draft-errors.ts';
import { PendingRecordingPrompt } from './pending-recording.tsx';
import { EditorSection } from './section.tsx';
import { useLevelDraft } from './use-level-draft.ts';

/** Counts the level's devices and cables, and lets the author change them in the rack room. */
export function HardwareSection() {
  const { t } = useTranslation('editor');
  const { draft, state } = useLevelDraft();
  const { devices = [], cables = [] } = state.level;
  return (
    <EditorSection
      id="hardware"
      values={['devices', 'cables', 'disks', 'computers'].map((key) => toLevelKey([key]))}
      title={t('hardware.title')}
      text={t('hardware.text', { devices: devices.length, cables: cables.length })}
    >
      <PendingRecordingPrompt
        mode="build"
        text={() => t('pending.build')}
        actions={[
          {
            text: t('pending.take'),
            apply: (session) =>
              draft.edit(
                computeHardwareEdits(session.frame().world, state.level).map((edit) => ({
                  file: 'level.yaml',
                  ...edit,
                })),
              ),
          },
        ]}
      />
      <EditorPlayModeButton mode="build" text={t('hardware.open')} />
    </EditorSection>
  );
}

/** A button that opens the rack room in an authoring mode, or lists the errors that prevent it. */
export function EditorPlayModeButton(props: { readonly mode: EditorPlayMode; readonly text: string }) {
  const { t } = useTranslation('editor');
  const { draft } = useLevelDraft();
  const [problems, setProblems] = useState<readonly LocalizedLevelError[]>([]);
  const open = () => {
    const found = draft.problemsOf(props.mode);
    setProblems(found);
    const levelId = toEditorPlayLevelId(draft.levelId, props.mode);
    if (found.length === 0) navigate({ screen: 'play', levelId, seed: null });
  };
  return (
    <>
      <div className="app-row">
        <ActionButton onPress={open}>{props.text}</ActionButton>
      </div>
      {problems.length > 0 && (
        <LevelErrorList title={t('workshop.closed', { count: problems.length })} problems={problems} />
      )}
    </>
  );
}
