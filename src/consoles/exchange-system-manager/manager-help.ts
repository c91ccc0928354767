import type { World } from '#domain';
import { findEvsByName } from '#domain/selectors';
import type { HelpTopicRef } from '../shared/help.ts';
import type { TreeLocation } from './tree-location.ts';

/** Returns the topic that F1 opens for the selected item. */
export function getManagerHelpTopic(world: World, { server, storageGroup }: TreeLocation): HelpTopicRef {
  if (storageGroup === '') return { kind: 'console', id: 'exchange-system-manager' };
  const isInRecoveryGroup = findEvsByName(world, server)?.recoveryGroup?.name === storageGroup;
  return { kind: 'databaseTask', id: isInRecoveryGroup ? 'recoverMail' : 'manageStores' };
}
