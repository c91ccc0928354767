// The two ways to install an update.
import { CUMULATIVE_UPDATE_ID, getUpdateStatus } from '#domain/selectors';
import { fileErrorLine, findFiles } from '../files/file-access.ts';
import { withSwitchTable } from '../programs/switch-table.ts';
import { asksForHelp } from '../programs/switches.ts';
import type { Program, ProgramContext } from '../prompt-types.ts';
import { messageLine, outputResponse } from '../responses.ts';
import { isOption, stripQuotes } from '../tokens.ts';
import { requireValue } from './binding.ts';
import type { Change, CmdletSpec } from './cmdlet-spec.ts';
import { createFatalError, formatError, ScriptError } from './messages.ts';
import { createJobOperation, toChangeResponse } from './operations.ts';
import type { Context } from './runtime/context.ts';
import { createObject } from './values/values.ts';

const update = CUMULATIVE_UPDATE_ID;

function checkPackage(call: ProgramContext, path: string, extension: 'cab' | 'msu'): ScriptError | null {
  const files = findFiles(call, path);
  if (typeof files === 'string') return new ScriptError(fileErrorLine(files), 2);
  return files.some(({ name, lines }) => name === `${update}.${extension}` && lines === undefined)
    ? null
    : new ScriptError(messageLine('powershell:wusa.invalidPackage', { update, extension }), 13);
}

const planInstallation = ({ world, at: { node } }: ProgramContext, restart: boolean): Change => ({
  operations: [createJobOperation(world, { type: 'installUpdate', node, ...(restart && { restart }) }, node)],
  listWarnings: (now) =>
    getUpdateStatus(now, node) === 'pendingRestart' && !restart
      ? [messageLine('powershell:wusa.restartRequired', { update, node })]
      : [],
});

const install: Program = (call) => {
  const { at, words } = call;
  const switches = words.filter(isOption).map((word) => word.slice(1).toLowerCase());
  const [path, ...extra] = words.filter((word) => !isOption(word)).map(stripQuotes);
  const isValid =
    switches.includes('quiet') && switches.every((name) => name === 'quiet' || name === 'norestart');
  if (path === undefined || extra.length > 0 || !isValid)
    return outputResponse([messageLine('powershell:wusa.help', { update })], asksForHelp(call) ? 0 : 87);
  const error = checkPackage(call, path, 'msu');
  if (error !== null) return outputResponse([error.output], error.exitCode);
  const change = planInstallation(call, !switches.includes('norestart'));
  const { response, listErrors } = toChangeResponse(call, change, at.isUnattended !== true);
  return {
    ...response,
    outcome(results, later) {
      const { output = [], exitCode = 0 } = response.outcome?.(results, later) ?? {};
      const errors = listErrors().map((error) =>
        formatError(call.reader, Object.assign(error, { source: 'wusa' })),
      );
      return { output: [...output, ...errors], exitCode };
    },
  };
};

/** Simulates the Windows Update Standalone Installer. It always waits, and shows its progress. */
export const wusa = withSwitchTable(
  'wusa',
  [
    {
      notSimulated: ['uninstall', 'kb=', 'extract=', 'log=', 'forcerestart', 'warnrestart=', 'promptrestart'],
    },
  ],
  install,
);

/** Windows denies `wusa` in a remote session, and waits for a program with a window only if its output is piped. */
export function checkWusaCall({ remote, isLast, isReadAsText }: Context): void {
  if (remote !== undefined) throw createFatalError('remoteWusa', { update });
  if (isLast !== true && isReadAsText !== true) throw createFatalError('wusaDoesNotWait');
}

export const addWindowsPackage: CmdletSpec = {
  name: 'Add-WindowsPackage',
  parameters: [
    { name: 'Online', type: 'switch', isRequired: true },
    { name: 'PackagePath', type: 'string', isRequired: true },
    { name: 'NoRestart', type: 'switch', isRequired: true },
  ],
  omittedParameters: ['Path', 'IgnoreCheck', 'PreventPending', 'LogPath', 'LogLevel', 'ScratchDirectory'],
  worksWithoutCluster: true,
  examples: [`Add-WindowsPackage -Online -PackagePath C:\\Updates\\${update}.cab -NoRestart`],
  change(call) {
    const error = checkPackage(call, requireValue(call.args, 'PackagePath'), 'cab');
    if (error !== null) throw error;
    const image = createObject('ImageObject', { Path: null, Online: true, RestartNeeded: true });
    return { operations: planInstallation(call, false).operations, getOutput: () => ({ objects: [image] }) };
  },
};
