import { type Command, findNodeByName, isWindowsRunning, nodeId, parseCommand, type World } from '#domain';
import { findWorkingNode, resolveStoreNames } from './database-steps.ts';
import { commandValue, type SystemManagerStep, storeActions } from './system-manager.ts';

/**
 * Converts a step to a command. Unless the step specifies `on`, it runs on `firstNode`, or on another node if
 * that one is down.
 */
export function systemManagerCommand(step: SystemManagerStep, firstNode: string, world: World): Command {
  const isRunning = isWindowsRunning(world, findNodeByName(world, firstNode)?.id ?? nodeId(firstNode));
  const { server: evs, storageGroup, store } = step;
  const { server: _server, ...names } = resolveStoreNames(world, { evs, storageGroup, store });
  const usesStore = storeActions.includes(step.do) && !step.do.startsWith('create');
  const node = isRunning ? firstNode : findWorkingNode(world, evs);
  const command = parseCommand(commandValue(usesStore ? { ...step, ...names } : step, node));
  if (!command.ok) throw new Error(command.error.message);
  return command.value;
}
