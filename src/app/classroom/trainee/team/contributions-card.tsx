import { useTranslation } from 'react-i18next';
import { parseTeamActor, type Teammate, teamRoles } from '#classroom';
import { describeCommand } from '#content';
import { isModeCommand } from '#domain/selectors';
import { translate } from '#i18n';
import type { Session } from '#session';
import { formatSimulatedClock } from '../../../play/room/clock-text.ts';
import { SectionCard } from '../../../shell/controls/card.tsx';
import { formatRoles } from './role-text.ts';
import './team.css';

/** Lists each member's accepted commands in a team's debrief. */
export function ContributionsCard(props: {
  readonly session: Session;
  readonly members: readonly Teammate[];
}) {
  const { t } = useTranslation('teams');
  const { session, members } = props;
  const { world } = session.frame();
  const commands = session.deeds().filter(({ command }) => !isModeCommand(command.type));
  const columns = teamRoles
    .map((role) => ({
      role,
      name: members
        .filter((member) => member.role === role)
        .flatMap(({ predecessors = [], name }) => [...predecessors, name])
        .join(' → '),
      entries: commands.filter(({ actor }) => parseTeamActor(actor)?.member === role),
    }))
    .filter(({ name, entries }) => name !== '' || entries.length > 0);
  return (
    <SectionCard className="debrief-card" title={t('contributions.title')}>
      <div className="team-contributions">
        {columns.map(({ role, name, entries }) => (
          <div key={role}>
            <h3>
              {name} <span className="class-quiet">{formatRoles([role])}</span>
            </h3>
            {entries.length === 0 && <p className="class-quiet">{t('contributions.none')}</p>}
            <ol>
              {entries.map(({ seq, at, command }) => (
                <li key={seq}>
                  <span className="class-quiet">{formatSimulatedClock(world, at)}</span>{' '}
                  {describeCommand(command, translate)}
                </li>
              ))}
            </ol>
          </div>
        ))}
      </div>
    </SectionCard>
  );
}
