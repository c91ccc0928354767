import { type Resource, rows, type World } from '#domain';
import type { ProgramResponse, PromptOutputItem } from '../prompt-types.ts';
import { blankLine, commandResponse, messageLine, outputResponse, tableOutput } from '../responses.ts';
import { columns } from './columns.ts';
import { getOptionValues, type SubcommandCall } from './options.ts';

function checkpointTable(resources: readonly Resource[]): PromptOutputItem {
  return tableOutput(
    [columns.resource, columns.checkpoint],
    resources.flatMap(({ name, checkpoints = [] }) => checkpoints.map((key) => [name, key])),
  );
}

/**
 * Handles `/checkpoints`, which lists the checkpointed registry keys of one resource, or of all if `row` is
 * null.
 */
export function handleListCheckpoints(world: World, row: Resource | null): ProgramResponse {
  return row === null
    ? outputResponse([
        messageLine('listing.allCheckpoints'),
        blankLine,
        checkpointTable(rows(world, 'resource')),
      ])
    : outputResponse([
        messageLine('listing.checkpoints', { name: row.name }),
        blankLine,
        checkpointTable([row]),
      ]);
}

function checkpointOutput(world: World, { id }: Resource): readonly PromptOutputItem[] {
  const row = world.entities.resource[id];
  return row === undefined ? [] : [blankLine, checkpointTable([row])];
}

/** Handles `/addcheckpoints` and `/removecheckpoints` by issuing one command per registry key. */
export function handleChangeCheckpoints(
  call: SubcommandCall,
  row: Resource,
  option: 'addCheck' | 'removeCheck',
): ProgramResponse {
  const [type, opening] =
    option === 'addCheck'
      ? (['addRegistryCheckpoint', 'addingCheckpoint'] as const)
      : (['removeRegistryCheckpoint', 'removingCheckpoint'] as const);
  const { name } = row;
  const keys = getOptionValues(call, option);
  return commandResponse({
    commands: keys.map((key) => ({ type, resource: name, key })),
    opening: keys.map((key) => messageLine(`resource.${opening}`, { name, key })),
    getOutput: (world) => checkpointOutput(world, row),
  });
}
