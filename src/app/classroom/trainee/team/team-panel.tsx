import { type ReactNode, useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { TeamRole } from '#classroom';
import { useStore } from '../../../platform/store/external-store.ts';
import { showNotice } from '../../../play/messages/notices.ts';
import { useIsLate } from '../use-is-late.ts';
import { formatRoles } from './role-text.ts';
import type { TeamLink } from './team-link.ts';
import { TeamMessages } from './team-messages.tsx';
import './team.css';

/** Shows who performs which roles, and the team's messages. */
export function TeamPanel(props: {
  readonly team: TeamLink;
  readonly roles: readonly TeamRole[];
  readonly children: ReactNode;
}) {
  const { team, roles } = props;
  const { t } = useTranslation('teams');
  const members = useStore(team.members);
  // A member who has been moved to a team of their own can still have a message for the earlier one.
  const hasUnsent = useStore(team.outbox.unsent).some(({ action }) => action.kind === 'message');
  useRoleChangeNotice(team.member, roles);
  const isLate = useIsLate(useStore(team.syncState).waitsSince);
  useEffect(() => {
    if (isLate) showNotice('warning', t('sync.pending'), () => team.syncState.get().waitsSince !== null);
  }, [isLate, team, t]);
  return (
    <section className="side-part team-panel" aria-labelledby="team-name">
      <h2 className="app-eyebrow" id="team-name">
        {team.name}
      </h2>
      <dl className="team-members">
        {members.map(({ name, role, performs }) => (
          <div key={role} data-own={role === team.member}>
            <dt>{role === team.member ? t('you', { name }) : name}</dt>
            <dd>{formatRoles(performs) || t('absent')}</dd>
          </div>
        ))}
      </dl>
      {props.children}
      {(members.length > 1 || hasUnsent) && <TeamMessages team={team} />}
    </section>
  );
}

/** Explains a change of roles. A member who takes over as the host reopens the room, so it also runs on mount. */
function useRoleChangeNotice(member: TeamRole, roles: readonly TeamRole[]): void {
  const { t } = useTranslation('teams');
  const hasTakenOver = member !== 'operator' && roles.includes('operator');
  const known = useRef(hasTakenOver ? '' : roles.join());
  useEffect(() => {
    if (known.current !== roles.join())
      showNotice('warning', t('rolesChanged', { roles: formatRoles(roles) }));
    known.current = roles.join();
  }, [roles, t]);
}
