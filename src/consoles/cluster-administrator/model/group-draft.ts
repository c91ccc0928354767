import type { Command, FailbackPolicy, Group, World } from '#domain';

/** The editable values on a group's property sheet (U-31). */
export interface GroupDraft {
  readonly name: string;
  readonly description: string;
  /** Node names, most preferred first. */
  readonly preferredOwners: readonly string[];
  readonly failoverThreshold: number;
  readonly failoverPeriodHours: number;
  readonly failback: FailbackPolicy;
}

export function createGroupDraft(world: World, group: Group): GroupDraft {
  return {
    name: group.name,
    description: group.description,
    preferredOwners: group.preferredOwners.flatMap((id) => world.entities.node[id]?.name ?? []),
    failoverThreshold: group.failoverThreshold,
    failoverPeriodHours: group.failoverPeriodHours,
    failback: group.failback,
  };
}

/** Returns the commands that apply the changed values. A rename comes last. */
export function groupDraftToCommands(world: World, group: Group, draft: GroupDraft): readonly Command[] {
  const before = createGroupDraft(world, group);
  const same = (a: unknown, b: unknown) => JSON.stringify(a) === JSON.stringify(b);
  const changes = {
    ...(draft.description === before.description ? {} : { description: draft.description }),
    ...(same(draft.preferredOwners, before.preferredOwners)
      ? {}
      : { preferredOwners: [...draft.preferredOwners] }),
    ...(draft.failoverThreshold === before.failoverThreshold
      ? {}
      : { failoverThreshold: draft.failoverThreshold }),
    ...(draft.failoverPeriodHours === before.failoverPeriodHours
      ? {}
      : { failoverPeriodHours: draft.failoverPeriodHours }),
    ...(same(draft.failback, before.failback) ? {} : { failback: draft.failback }),
  };
  const name = draft.name.trim();
  return [
    ...(Object.keys(changes).length === 0
      ? []
      : [{ type: 'setGroupProperties', group: group.name, ...changes } satisfies Command]),
    ...(name === before.name ? [] : [{ type: 'renameGroup', group: group.name, name } satisfies Command]),
  ];
}
