import { useTranslation } from 'react-i18next';
import { useStore } from '../../platform/store/external-store.ts';
import type { ActiveSeat } from './seat-request.ts';
import type { TeamLink } from './team/team-link.ts';
import { useIsLate } from './use-is-late.ts';

type SyncStatus = 'up' | 'late' | 'down';

/** Tells the trainee whether the server has all of their work. */
export function SyncStatusLine({ activeSeat: { syncState, team } }: { readonly activeSeat: ActiveSeat }) {
  const { t } = useTranslation('class');
  const { isUp, waitsSince } = useStore(syncState);
  const isLate = useIsLate(waitsSince);
  const status = isUp ? (isLate ? 'late' : 'up') : 'down';
  if (team !== undefined) return <TeamStatusLine team={team} desk={status} />;
  return <StatusLine status={status} text={t(`strip.${status}`)} />;
}

/** The host has two connections, the desk's and the team's, and either can notice an interruption first. */
function TeamStatusLine({ team, desk }: { readonly team: TeamLink; readonly desk: SyncStatus }) {
  const { t } = useTranslation(['class', 'teams']);
  const { isUp, waitsSince } = useStore(team.syncState);
  const unsent = useStore(team.outbox.unsent);
  if (!isUp || desk === 'down') return <StatusLine status="down" text={t('teams:sync.down')} />;
  if (desk === 'late' || waitsSince !== null || unsent.some(({ isRejected }) => !isRejected))
    return <StatusLine status="late" text={t('teams:sync.late')} />;
  if (unsent.some(({ action }) => action.kind === 'message'))
    return <StatusLine status="late" text={t('teams:sync.rejected')} />;
  return <StatusLine status="up" text={t('strip.up')} />;
}

function StatusLine({ status, text }: { readonly status: SyncStatus; readonly text: string }) {
  return (
    <p className="class-line" data-state={status} role="status">
      {text}
    </p>
  );
}
