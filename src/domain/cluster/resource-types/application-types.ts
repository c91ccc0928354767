// The types that serve a folder or run a program. Their examples use drive C, so they need no shared disk.

import { type CheckResult, rejectIf } from '../../core/checks.ts';
import type { NodeId } from '../../core/ids.ts';
import { rows, sameName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { isServiceInstalled } from '../../windows/installed-services.ts';
import type { ParameterValidationInput } from '../resources/parameter-fields.ts';
import { runtimeFailures } from '../resources/runtime-failures.ts';
import { resourceState } from '../states.ts';
import type { Resource } from '../world.ts';
import type { ParameterSpecs } from './parameter-spec.ts';
import { clusresLibrary, type ResourceTypeSpec } from './resource-type-spec.ts';

const MAX_SHARE_NAME_LENGTH = 80;

function checkShareName(_: World, { parameters }: ParameterValidationInput): CheckResult {
  const name = parameters.shareName ?? '';
  return (
    rejectIf(name.length > MAX_SHARE_NAME_LENGTH, 'name.tooLong', {
      longest: MAX_SHARE_NAME_LENGTH,
      parameter: 'shareName',
    }) ??
    rejectIf(/["/\\[\]:|<>+=;,?*]/.test(name), 'name.invalidCharacters', { name, parameter: 'shareName' })
  );
}

/** Share names are scoped to the node, not to the network name, so two groups can conflict (V-20). */
function findShareConflict(world: World, { id, parameters }: Resource, node: NodeId): string | null {
  const name = parameters.shareName;
  const isTaken = rows(world, 'resource').some(
    (other) =>
      other.id !== id &&
      name !== undefined &&
      sameName(other.parameters.shareName ?? '', name) &&
      world.entities.group[other.group]?.owner === node &&
      resourceState(world, other.id) === 'Online',
  );
  return isTaken ? 'shareNameTaken' : null;
}

/** A command can give a share name to any of these types, and the same checks then apply. */
const applicationType = {
  library: clusresLibrary,
  checkParameters: checkShareName,
  findOnlineProblem: findShareConflict,
};

/** Failure reasons that are logged as a failure to create the share (V-20). */
const shareCreationFailures: readonly string[] = ['scripted', 'folderMissing', 'shareNameTaken'];

const fileShareParameters = {
  shareName: { property: 'ShareName', kind: 'text', example: (name) => name },
  sharePath: { property: 'Path', kind: 'folder', example: (name) => `C:\\Shares\\${name}` },
  remark: { property: 'Remark', kind: 'optionalText', default: '' },
  maxUsers: { property: 'MaxUsers', kind: 'limit', default: null },
} as const satisfies ParameterSpecs;

export const fileShareType: ResourceTypeSpec<typeof fileShareParameters> = {
  ...applicationType,
  dependencies: [],
  parameters: fileShareParameters,
  storedProperties: {
    Security: ['Everyone,grant,R'],
    ShareSubDirs: false,
    HideSubDirShares: false,
    IsDfsRoot: false,
    CSCCache: 0,
  },
  onlineMs: [1_000, 2_000], // [SIM]
  offlineMs: [500, 500],
  onFailed(tx, { id }, reason, names) {
    const made = runtimeFailures.includes(reason);
    if (made || shareCreationFailures.includes(reason))
      tx.emit('resource.shareFailed', id, { ...names, made }, 'error');
  },
};

const printSpoolerParameters = {
  spoolDirectory: { property: 'DefaultSpoolDirectory', kind: 'folder', example: () => 'C:\\Spool' },
  /** How long to wait for print jobs to finish before going offline. */
  jobCompletionTimeoutS: { property: 'JobCompletionTimeout', kind: 'seconds', default: 160 },
} as const satisfies ParameterSpecs;

export const printSpoolerType: ResourceTypeSpec<typeof printSpoolerParameters> = {
  ...applicationType,
  dependencies: ['Network Name', 'Physical Disk'],
  parameters: printSpoolerParameters,
  onlineMs: [2_000, 4_000], // [SIM]
  offlineMs: [1_000, 2_000],
};

/** Whether the program sees the Network Name dependency as the computer name. */
const useNetworkName = { property: 'UseNetworkName', kind: 'flag', default: false } as const;

const genericApplicationParameters = {
  commandLine: { property: 'CommandLine', kind: 'text', example: (name) => `${name}.exe` },
  currentDirectory: { property: 'CurrentDirectory', kind: 'path', example: () => 'C:\\Programs' },
  interactWithDesktop: { property: 'InteractWithDesktop', kind: 'flag', default: false },
  useNetworkName,
} as const satisfies ParameterSpecs;

export const genericApplicationType: ResourceTypeSpec<typeof genericApplicationParameters> = {
  ...applicationType,
  dependencies: [],
  parameters: genericApplicationParameters,
  onlineMs: [1_000, 1_000], // [SIM]
  offlineMs: [500, 500],
  replicatesRegistry: true,
};

/** A missing service name is reported separately, as a missing parameter. */
function findServiceProblem(world: World, { parameters }: Resource, owner: NodeId): string | null {
  const node = world.entities.node[owner];
  if (parameters.serviceName === undefined || node === undefined) return null;
  return isServiceInstalled(world, node, parameters.serviceName) ? null : 'serviceMissing';
}

const genericServiceParameters = {
  serviceName: { property: 'ServiceName', kind: 'text', example: (name) => name },
  startupParameters: { property: 'StartupParameters', kind: 'optionalText', default: '' },
  useNetworkName,
} as const satisfies ParameterSpecs;

export const genericServiceType: ResourceTypeSpec<typeof genericServiceParameters> = {
  ...applicationType,
  dependencies: [],
  parameters: genericServiceParameters,
  onlineMs: [1_000, 2_000], // [SIM]
  offlineMs: [500, 1_000],
  replicatesRegistry: true,
  findOnlineProblem: findServiceProblem,
};

const genericScriptParameters = {
  scriptFilePath: { property: 'ScriptFilepath', kind: 'path', example: (name) => `C:\\Scripts\\${name}.vbs` },
} as const satisfies ParameterSpecs;

export const genericScriptType: ResourceTypeSpec<typeof genericScriptParameters> = {
  ...applicationType,
  dependencies: [],
  parameters: genericScriptParameters,
  onlineMs: [1_000, 1_000], // [SIM]
  offlineMs: [500, 500],
};
