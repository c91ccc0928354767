import { useTranslation } from 'react-i18next';
import { formatDuration } from '#i18n';
import type { CompiledLevel } from '#levels';
import { isOnCallLevel } from '../../game/pager/calls.ts';

/** Completes a request with its time limit. A shift's request states its own length. */
export function TimeLimit({ level }: { readonly level: CompiledLevel }) {
  const { t, i18n } = useTranslation('incident');
  if (isOnCallLevel(level)) return null;
  return <p lang={i18n.language}>{t('own.timeLimit', { time: formatDuration(level.setup.deadlineMs) })}</p>;
}
