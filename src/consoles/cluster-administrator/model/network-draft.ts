import type { ClusterNetwork, Command, NetworkRole } from '#domain';

/** The editable values on a network's property sheet (U-34). */
export interface NetworkDraft {
  readonly name: string;
  readonly description: string;
  readonly role: NetworkRole;
}

export function createNetworkDraft({ name, description = '', role }: ClusterNetwork): NetworkDraft {
  return { name, description, role };
}

/** Returns the command that applies the changed values, or an empty list if nothing changed. */
export function networkDraftToCommands(network: ClusterNetwork, draft: NetworkDraft): readonly Command[] {
  const before = createNetworkDraft(network);
  const name = draft.name.trim();
  const changes = {
    ...(name === before.name ? {} : { name }),
    ...(draft.description === before.description ? {} : { description: draft.description }),
    ...(draft.role === before.role ? {} : { role: draft.role }),
  };
  if (Object.keys(changes).length === 0) return [];
  return [{ type: 'setNetworkProperties', network: network.name, ...changes }];
}
