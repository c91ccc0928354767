import type { Weakness, World } from '#domain';
import { listClusterNodes, listRiskWeaknesses, nodeState } from '#domain/selectors';
import type { RiskArea } from './failure-test/risk-indicator.ts';
import { hidesCauses } from './help/availability.ts';
import type { OpenRisk } from './open-risks.ts';
import type { Session } from './session-types.ts';

/** `cause` is a weakness behind missing redundancy. It is absent if the level hides its causes. */
export type ExplainedRisk = OpenRisk & { readonly cause?: Weakness };

const listDownNodes = (world: World): readonly string[] =>
  listClusterNodes(world).flatMap(({ id, name }) => (nodeState(world, id) === 'Down' ? name : []));

/** Whether an area lacks redundancy only because a node is down. */
export function followsFromDownNode(world: World, area: RiskArea): boolean {
  const down = ['node', 'path', 'network'].includes(area) ? listDownNodes(world) : [];
  return down.length > 0 && listRiskWeaknesses(world, area).every(({ subject }) => down.includes(subject));
}

/** Puts the open risks in the terms of F5. A node that is down comes first, and replaces what follows from it. */
export function explainRisks(
  session: Session,
  world: World,
  risks: readonly OpenRisk[],
): readonly ExplainedRisk[] {
  const down = risks.length === 0 ? [] : listDownNodes(world);
  const named = risks.filter(({ kind }) => kind !== 'redundancy' && kind !== 'node');
  const areas = risks.flatMap((risk): readonly ExplainedRisk[] => {
    if (risk.kind !== 'redundancy' || followsFromDownNode(world, risk.area)) return [];
    const causes = hidesCauses(session) ? [] : listRiskWeaknesses(world, risk.area);
    return causes.length === 0 ? [risk] : causes.map((cause) => ({ ...risk, cause }));
  });
  return [...down.map((name) => ({ kind: 'node', name }) as const), ...named, ...areas];
}
