import type { Command, WorldSetup } from '#domain';
import { type CompiledLevel, type CompiledScriptStep, consoleIds, levelHashOf } from '#levels';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;

/** The setup fields of a level in which nothing is planned and nothing must be achieved. */
export const freePlayGoal = {
  objectives: [],
  // The engine requires a deadline. This one takes more than a year to reach at the highest speed.
  deadlineMs: 36_500 * DAY_MS,
  faults: [],
} satisfies Partial<WorldSetup>;

/** Converts commands to setup steps, each of which waits until its command is allowed. */
const toSetupSteps = (commands: readonly Command[]): readonly CompiledScriptStep[] =>
  commands.map((command, index) => ({
    name: '',
    // System Manager accepts the move while the server is still starting, but the move would then fail.
    // Likewise, service pack Setup must finish and restart its node before the next step.
    waitMs:
      command.type === 'setStorageGroupPaths' || commands[index - 1]?.type === 'installExchangeServicePack'
        ? HOUR_MS
        : 0,
    patienceMs: 2 * HOUR_MS,
    untilObjective: null,
    command,
  }));

/** Returns a level with all consoles and no text, whose setup steps run the commands on the previous day. */
export function createFreePlayLevel(setup: WorldSetup, commands: readonly Command[]): CompiledLevel {
  const rules = { setup, horizonMs: DAY_MS, past: { steps: toSetupSteps(commands), lengthMs: DAY_MS } };
  return {
    id: setup.levelId,
    hash: levelHashOf(rules),
    ...rules,
    tools: consoleIds,
    objectives: [],
    certification: [],
    showsInternals: true,
    reference: [],
    texts: {},
  };
}
