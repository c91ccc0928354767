import type { Command, WorldSetup } from '#domain';
import { partKinds } from '#domain/selectors';
import { DAY_MS, hours } from '#kernel';
import { type CompiledLevel, type CompiledScriptStep, consoleIds, levelHashOf } from '#levels';

/** The setup fields of a level in which nothing is planned and nothing must be achieved. */
export const freePlayGoal = {
  objectives: [],
  // The engine requires a deadline. This one takes more than a year to reach at the highest speed.
  deadlineMs: 36_500 * DAY_MS,
  faults: [],
} satisfies Partial<WorldSetup>;

/** A cart with every kind of part. The smallest drive is too small for the sandbox's RAID sets. */
export const unlimitedSpares: NonNullable<WorldSetup['spares']> = {
  stock: partKinds.flatMap((kind) =>
    (kind === 'drive' ? [{ sizeGb: 36 }, { sizeGb: 72 }, { sizeGb: 146 }] : [{}]).map((size) => ({
      kind,
      ...size,
      left: null,
    })),
  ),
};

/** Converts commands to setup steps, each of which waits until its command is allowed. */
const toSetupSteps = (commands: readonly Command[]): readonly CompiledScriptStep[] =>
  commands.map((command, index) => ({
    name: '',
    // System Manager accepts the move while the server is still starting, but the move would then fail.
    // Likewise, service pack Setup must finish and restart its node before the next step.
    waitMs:
      command.type === 'setStorageGroupPaths' || commands[index - 1]?.type === 'installExchangeServicePack'
        ? hours(1)
        : 0,
    patienceMs: hours(2),
    untilObjective: null,
    command,
  }));

/** Returns a level with all consoles and no text, whose setup steps run the commands in the previous days. */
export function createFreePlayLevel(
  setup: WorldSetup,
  commands: readonly Command[],
  days = 1,
): CompiledLevel {
  const rules = {
    setup,
    horizonMs: DAY_MS,
    past: { steps: toSetupSteps(commands), lengthMs: days * DAY_MS },
  };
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
