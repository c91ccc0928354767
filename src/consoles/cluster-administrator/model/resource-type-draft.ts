import type { Command } from '#domain';
import type { RegisteredResourceType } from '#domain/selectors';

/** The editable values on a resource type's property sheet. */
export interface ResourceTypeDraft {
  readonly description: string;
  /** The LooksAlive poll interval. */
  readonly looksAliveMs: number;
  /** The IsAlive poll interval. */
  readonly isAliveMs: number;
}

export function createResourceTypeDraft(type: RegisteredResourceType): ResourceTypeDraft {
  const { description, looksAliveMs, isAliveMs } = type;
  return { description, looksAliveMs, isAliveMs };
}

/** Returns the command that applies the changed values, or an empty list if nothing changed. */
export function resourceTypeDraftToCommands(
  type: RegisteredResourceType,
  draft: ResourceTypeDraft,
): readonly Command[] {
  const changes = {
    ...(draft.description === type.description ? {} : { description: draft.description }),
    ...(draft.looksAliveMs === type.looksAliveMs ? {} : { looksAliveMs: draft.looksAliveMs }),
    ...(draft.isAliveMs === type.isAliveMs ? {} : { isAliveMs: draft.isAliveMs }),
  };
  if (Object.keys(changes).length === 0) return [];
  return [{ type: 'setResourceTypeProperties', resourceType: type.name, ...changes }];
}
