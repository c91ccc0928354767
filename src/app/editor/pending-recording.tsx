import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { EditorPlayMode } from '#authoring';
import type { Session } from '#session';
import { archiveLevelRun, loadLatestRun } from '../game/level-runs.ts';
import { useServices } from '../platform/services.ts';
import { toEditorPlayLevelId } from '../platform/store/custom-level-index.ts';
import { deleteRunsForLevel } from '../platform/store/runs.ts';
import { announce } from '../shell/announcements.ts';
import { ActionButton } from '../shell/controls/button.tsx';
import { useResolvedValue } from '../shell/use-resolved-value.ts';
import { focusSection } from './section.tsx';
import { useLevelDraft } from './use-level-draft.ts';

/** A button that applies a recorded run to the draft. */
export interface ApplyRecordingAction {
  readonly text: string;
  readonly apply: (session: Session) => void;
  /** Whether the action is offered for this run. By default, it is. */
  readonly isAvailable?: (session: Session) => boolean;
}

/** The editor section for each authoring mode. */
const sectionOf = { build: 'hardware', start: 'start', solve: 'solution' } as const;

/** The author usually arrives from the rack room, so the prompt takes the focus from the page's heading. */
function focusOnArrival(prompt: HTMLElement | null): void {
  if (document.activeElement?.matches('body, h1')) prompt?.focus();
}

/**
 * Offers to apply or discard the actions recorded in an authoring mode. Renders nothing if there are none.
 */
export function PendingRecordingPrompt(props: {
  readonly mode: EditorPlayMode;
  readonly text: (session: Session) => ReactNode;
  readonly actions: readonly ApplyRecordingAction[];
}) {
  const { t } = useTranslation('editor');
  const services = useServices();
  const { draft } = useLevelDraft();
  const runId = toEditorPlayLevelId(draft.levelId, props.mode);
  const [finishedId, setFinishedId] = useState<string | null>(null);
  const record = useResolvedValue(() => loadLatestRun(services, runId).catch(() => null), runId);
  const session = record?.ok && finishedId !== runId ? record.value : null;
  if (session === null || session.deeds().length === 0) return null;
  const finish = async () => {
    focusSection(sectionOf[props.mode]);
    await archiveLevelRun(services, runId, () => deleteRunsForLevel(services.storage, runId));
    setFinishedId(runId);
  };
  return (
    <div className="app-notice editor-pending" tabIndex={-1} ref={focusOnArrival}>
      <p>{props.text(session)}</p>
      <div className="app-row">
        {props.actions
          .filter(({ isAvailable }) => isAvailable?.(session) ?? true)
          .map(({ text, apply }) => (
            <ActionButton
              key={text}
              kind="primary"
              onPress={() => {
                apply(session);
                announce(t('pending.taken'));
                void finish();
              }}
            >
              {text}
            </ActionButton>
          ))}
        <ActionButton onPress={() => void finish()}>{t('pending.discard')}</ActionButton>
      </div>
    </div>
  );
}
