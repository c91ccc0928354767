import { labRoutes } from '#api';
import type { ClassRecord, TeamLineup } from '#classroom';
import { ok } from '#kernel';
import { useApiQuery } from '../../../platform/api/use-api-query.ts';
import { useInstructorApi } from '../data/instructor-api.ts';

const POLL_MS = 3000;
const NO_TEAMS: TeamLineup = { teams: [], unplaced: [] };

/** Loads a lab's teams. A lab that trainees play alone has none. */
export function useLineup({ id, settings }: ClassRecord) {
  const api = useInstructorApi();
  const call = labRoutes.getLineup({ id });
  const isTeamLab = settings.teamSize !== undefined;
  const request = async () => (isTeamLab ? api(call) : ok(NO_TEAMS));
  const { data = NO_TEAMS, refresh } = useApiQuery(
    [call.url, String(isTeamLab)],
    request,
    isTeamLab ? POLL_MS : 0,
  );
  return { lineup: data, refresh };
}

/** Lists the trainees who have no team, or who are alone in an unfinished one although there are others. */
export const listLoneTrainees = ({ teams, unplaced }: TeamLineup) => [
  ...unplaced.map((one) => ({ ...one, status: 'unplaced' as const })),
  ...teams
    .filter(({ members, isFinished }) => members.length === 1 && !isFinished && teams.length > 1)
    .flatMap(({ members }) => members.map((one) => ({ ...one, status: 'alone' as const }))),
];
