import type { RunningTeamLab } from '../../../test/released/fixture-types.ts';
import { diagnosedSolutionOf } from '../../../test/support/cases.ts';
import { splitSolution } from '../../../test/support/class/solution.ts';
import { playAsTeam, TeamClient } from '../../../test/support/class/team-client.ts';
import { settle } from './recording.ts';

/** Has the members exchange messages and play all or half of the solution, each in their own role. */
export async function recordTeamLab(
  url: string,
  seatTokens: readonly string[],
  isFinished: boolean,
): Promise<RunningTeamLab> {
  const team: TeamClient[] = [];
  for (const token of seatTokens) team.push(await TeamClient.open(url, token));
  const host = team.find((member) => member.host !== null);
  if (host === undefined) throw new Error('The team has no host');
  for (const { connection, visit } of team)
    await connection.send({ kind: 'message', text: `The ${visit.member} is ready.` });
  const solution = diagnosedSolutionOf(host.session.level, host.session.seed);
  const [first, remaining] = splitSolution(solution);
  await playAsTeam(team, isFinished ? solution : first);
  await settle();
  for (const member of team) member.close();
  return { tokens: seatTokens, events: host.events, remaining };
}
