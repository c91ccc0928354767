import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { type PromptWait, progressDots, renderOutput } from '#prompt';
import type { Session } from '#session';
import { useWorldValue } from '../shared/use-world.ts';
import { promptTranslator } from './prompt-reader.ts';

interface JobProgressBarProps {
  readonly session: Session;
  readonly measure: NonNullable<PromptWait['progress']>;
}

/** The progress bar of a running program. It is outside the log, so screen readers do not announce each dot. */
export function JobProgressBar({ session, measure }: JobProgressBarProps): ReactNode {
  const { t } = useTranslation('consoles-prompt');
  const percent = useWorldValue(session, (world) => measure(world).percent);
  const left = useWorldValue(session, (world) => measure(world).remainingMinutes);
  const time = `${Math.floor(left / 60)}:${String(left % 60).padStart(2, '0')}`;
  const summary = t('window.progress', { percent, time });
  return (
    <div
      role="progressbar"
      aria-label={t('window.progressLabel')}
      aria-valuenow={percent}
      aria-valuetext={summary}
    >
      <div className="prompt-table">{renderOutput([progressDots(percent)], promptTranslator)}</div>
      <div className="prompt-entry">{summary}</div>
    </div>
  );
}
