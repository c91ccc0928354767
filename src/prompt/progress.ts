import type { PromptJobProgress, PromptOutputText } from './prompt-types.ts';
import { preformatted } from './responses.ts';

/** The scale that `eseutil` prints above its progress bar. */
export const progressScale: PromptOutputText = preformatted([
  '0    10   20   30   40   50   60   70   80   90  100',
  '|----|----|----|----|----|----|----|----|----|----|',
]);

/** Returns the row of dots below the scale. */
export const progressDots = (percent: number): PromptOutputText =>
  preformatted(['.'.repeat(1 + Math.floor(percent / 2))]);

export function measureProgress(
  { startedAt, endsAt }: { readonly startedAt: number; readonly endsAt: number },
  at: number,
): PromptJobProgress {
  const percent = Math.min(100, Math.floor(((at - startedAt) * 100) / (endsAt - startedAt)));
  return { percent, remainingMinutes: Math.max(0, Math.ceil((endsAt - at) / 60_000)) };
}
