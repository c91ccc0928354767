import { fullDisclosure, hasVisibleChange } from '#cluster-view';
import type { Command, World } from '#domain';
import type { ScenarioStep } from '#scenarios';
import type { RecordedFrame } from './record-playback.ts';

export interface PlaybackFrame {
  readonly world: World;
  readonly part: 'decision' | 'answer' | 'test';
  /** The action whose effect the frame shows, or null if the latest action changed nothing visible. */
  readonly action: { readonly step: ScenarioStep; readonly command: Command } | null;
}

/**
 * Edits a recording for playback. It starts at the decision, after the question's own steps. A step that
 * changes nothing in the cluster view, such as creating a test account, gets neither a frame nor a caption.
 */
export function toPlaybackFrames(recorded: readonly RecordedFrame[]): readonly PlaybackFrame[] {
  const start = recorded.findLastIndex(({ during }) => during === null || during.part === 'scenario');
  const [first, ...later] = recorded.slice(start);
  if (first === undefined) return [];
  let shown: PlaybackFrame = { world: first.world, part: 'decision', action: null };
  let cause: Pick<PlaybackFrame, 'part' | 'action'> = { part: 'answer', action: null };
  const frames = [shown];
  for (const frame of later) {
    const isVisible = hasVisibleChange(shown.world, frame.world, fullDisclosure);
    // A change during a wait or a check belongs to the action before it.
    const command = frame.commands.at(-1);
    if (command !== undefined && frame.during !== null) {
      const { part, step } = frame.during;
      cause = { part: part === 'test' ? 'test' : 'answer', action: isVisible ? { step, command } : null };
    }
    if (!isVisible && shown.part !== 'decision' && frame !== later.at(-1)) continue;
    shown = { world: frame.world, ...cause };
    frames.push(shown);
  }
  return frames;
}
