import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { TeamRole } from '#classroom';
import type { Session } from '#session';
import { useSessionValue } from '../../../game/use-frame.ts';
import { useStore } from '../../../platform/store/external-store.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { isUnstarted } from '../seat-request.ts';
import { describeOwnRoles } from './role-text.ts';
import type { TeamLink } from './team-link.ts';

/** Explains a member's roles. Before the first run, it offers the one role that suits a phone. */
export function RoleBriefing(props: {
  readonly team: TeamLink;
  readonly session: Session;
  readonly roles: readonly TeamRole[];
}) {
  const { t } = useTranslation('teams');
  const { team, session } = props;
  const [hasFailed, setFailed] = useState(false);
  const lead = useStore(team.members).find(({ role }) => role === 'lead');
  const isAtStart = useSessionValue(session, () => isUnstarted(session, false));
  return (
    <p className="app-notice team-briefing">
      {t('briefing', { team: team.name })} {describeOwnRoles(props.roles)} {isAtStart && t('clock.starts')}
      {isAtStart && team.attempt === 1 && team.member !== 'lead' && lead !== undefined && (
        <span className="team-swap">
          <span role="status">{hasFailed ? t('swap.failed') : t('swap.hint', { name: lead.name })}</span>
          <ActionButton
            size="small"
            onPress={() => void team.swapWithLead().then((isDone) => setFailed(!isDone))}
          >
            {t('swap.button')}
          </ActionButton>
        </span>
      )}
    </p>
  );
}
