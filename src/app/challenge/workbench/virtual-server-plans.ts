import type { VirtualServerPlan } from '#domain';

type Plans = readonly VirtualServerPlan[];

/**
 * Adds a virtual server on the first node that hosts none, with the passive nodes as its standbys. Without a
 * passive node, the active nodes stand by for each other. Returns null if every node already hosts one.
 */
export function addVirtualServer(plans: Plans, nodes: readonly string[]): Plans | null {
  const active = plans.map((plan) => plan.activeNode);
  const [activeNode, ...passive] = nodes.filter((node) => !active.includes(node));
  if (activeNode === undefined) return null;
  const earlier = plans.map((plan) => {
    const others = plan.standbyNodes.filter((node) => node !== activeNode);
    const losesLastStandby = others.length === 0 && plan.standbyNodes.length > 0;
    return losesLastStandby && passive.length === 0
      ? plan
      : { ...plan, standbyNodes: losesLastStandby ? passive : others };
  });
  return [...earlier, { activeNode, standbyNodes: passive.length > 0 ? passive : active }];
}

/** If the new active node was a standby, the two nodes trade places. */
export const withActiveNode = (plan: VirtualServerPlan, activeNode: string): VirtualServerPlan => ({
  activeNode,
  standbyNodes: plan.standbyNodes.map((node) => (node === activeNode ? plan.activeNode : node)),
});

export const toggleStandby = (plan: VirtualServerPlan, node: string): VirtualServerPlan => ({
  ...plan,
  standbyNodes: plan.standbyNodes.includes(node)
    ? plan.standbyNodes.filter((other) => other !== node)
    : [...plan.standbyNodes, node],
});

/** Moves a standby node up by one place. */
export function promoteStandby(plan: VirtualServerPlan, node: string): VirtualServerPlan {
  const index = plan.standbyNodes.indexOf(node);
  if (index < 1) return plan;
  return { ...plan, standbyNodes: plan.standbyNodes.toSpliced(index, 1).toSpliced(index - 1, 0, node) };
}
