import type { Command, Medal } from '#domain';
import { editDistance, serializeCanonical } from '#kernel';
import type { CompiledScriptStep } from '#levels';
import { createSession } from '../create-session.ts';
import { canStartLevel } from '../initial-world.ts';
import { runScript } from '../play-script.ts';
import { subtract } from '../scoring/subtract.ts';
import type { Session } from '../session-types.ts';
import { listOwnActions } from './suspect-actions.ts';

interface RunOutline {
  readonly actions: readonly string[];
  readonly unmet: string;
  readonly medal: Medal;
}

/** Identifies an action by its type and destination, ignoring settings in which equivalent runs can differ. */
function actionKey(command: Command): string {
  if (command.type === 'connectCable' || command.type === 'backUpStores') return command.type;
  if (command.type === 'callTechnician') return serializeCanonical(command);
  // The same property sheet repairs and breaks Outlook Web Access, so this setting tells the runs apart.
  if (command.type === 'setProtocolProperties' && command.formsAuthentication === true)
    return 'enableFormsAuthentication';
  const target = 'node' in command ? command.node : 'resource' in command ? command.resource : '';
  return `${command.type} ${String(target).toLowerCase()}`;
}

function outlineOf(session: Session): RunOutline {
  const { objectives } = session.frame().world.goal;
  return {
    actions: listOwnActions(session).map(({ command }) => actionKey(command)),
    unmet: objectives.flatMap(({ id, metAt }) => (metAt === null ? id : [])).join(),
    medal: session.report().medal,
  };
}

/**
 * Returns the ID of the common mistake that a finished run most resembles. The run must have the same medal,
 * miss the same objectives and include each of the mistake's actions.
 * Returns null for a gold run, or if the reference solution or a second mistake is just as close.
 */
export function findClosestMistake(session: Session): string | null {
  const { level, seed } = session;
  if (level.tempting === undefined || !canStartLevel(level, seed)) return null;
  const { outcome, medal } = session.report();
  if (outcome === 'running' || medal === 'gold') return null;
  const play = (script: readonly CompiledScriptStep[]): RunOutline => {
    const run = createSession({ level, seed });
    runScript(run, script, level.setup.deadlineMs);
    return outlineOf(run);
  };
  const own = outlineOf(session);
  const mistakes = level.tempting
    .map(({ id, script }) => ({ id, ...play(script) }))
    .filter((one) => one.medal === medal && subtract(one.actions, own.actions, String).length === 0);
  const [best, next] = [{ id: null, ...play(level.reference) }, ...mistakes]
    .filter(({ unmet }) => unmet === own.unmet)
    .map(({ id, actions }) => ({ id, distance: editDistance(own.actions, actions, 2) }))
    .toSorted((a, b) => a.distance - b.distance);
  return best === undefined || best.distance === next?.distance ? null : best.id;
}
