import { translateFor } from '#content';
import {
  countAllAffectedUsers,
  isWindowsRunning,
  listClusterNodes,
  listCurrentRiskReasons,
  listScoredServices,
  nodeState,
  rows,
} from '#domain/selectors';
import { t, translate } from '#i18n';
import type { RunAnalysis } from './analyze-run.ts';

type Subject = 'service' | 'redundancy' | 'nodes' | 'server';
type TextKey =
  `lab:text.${Subject}.${'title' | 'clue' | 'approach'}` | `lab:text.repair.${'settings' | 'approach'}`;

export const toCauseId = (index: number): string => `cause-${index + 1}`;

/** Lists a repair for each cause, followed by the service and redundancy that the cluster had before. */
export function listObjectives({ causes, healthy, session }: RunAnalysis) {
  const { world } = session.frame();
  const describe = (key: TextKey) => translateFor(world, translate)(key, {});
  const textOf = (key: Subject) => ({
    title: describe(`lab:text.${key}.title`),
    hints: [describe(`lab:text.${key}.clue`), describe(`lab:text.${key}.approach`), ['{fixes}']],
  });
  const clue = t(
    countAllAffectedUsers(world) > 0 ? 'lab:text.repair.clue' : 'lab:text.repair.clueWithoutOutage',
  );
  const repairs = causes.map(({ injected, clues, fixed, isAdditional }, index) => ({
    id: `repair-${index + 1}`,
    need: injected === undefined ? { kind: 'causeFixed', cause: toCauseId(index) } : fixed[0],
    text: {
      title:
        causes.length > 1 ? t('lab:text.repair.numbered', { number: index + 1 }) : t('lab:text.repair.title'),
      hints: [
        index === 0
          ? clue
          : t(`lab:text.repair.${isAdditional ? 'additionalClue' : 'furtherClue'}`, { previous: index }),
        describe(`lab:text.repair.${clues[0]?.kind === 'weakness' ? 'settings' : 'approach'}`),
        ['{fixes}'],
      ],
    },
  }));
  const after = repairs.map(({ id }) => id);
  const restore = (id: 'service' | 'redundancy' | 'nodes', need: object) => ({
    id,
    need,
    after,
    text: textOf(id),
  });
  const hasUsers = listScoredServices(healthy).some(({ users }) => users > 0);
  const nodes = listClusterNodes(healthy).filter(({ id }) => nodeState(healthy, id) === 'Up').length;
  // No other objective notices a stopped server outside the cluster, such as one of several front ends.
  const stoppedServers = rows(healthy, 'node').filter(
    ({ id, clusterMember }) =>
      !clusterMember && isWindowsRunning(healthy, id) && !isWindowsRunning(world, id),
  );
  const isRedundant = hasUsers && listCurrentRiskReasons(healthy).length === 0;
  return [
    ...repairs,
    ...(hasUsers ? [restore('service', { kind: 'everyoneServed' })] : []),
    ...(isRedundant ? [restore('redundancy', { kind: 'redundancyRestored' })] : []),
    ...(!isRedundant && nodes > 0 ? [restore('nodes', { kind: 'clusterFormed', nodes })] : []),
    ...stoppedServers.map(({ name }, index) => ({
      id: `server-${index + 1}`,
      need: { kind: 'nodeRunning', node: name },
      after,
      text: textOf('server'),
    })),
  ];
}
