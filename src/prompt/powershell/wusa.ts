import type { World } from '#domain';
import { CUMULATIVE_UPDATE_ID, getUpdateStatus } from '#domain/selectors';
import { fileErrorLine, findFiles } from '../files/file-access.ts';
import { withSwitchTable } from '../programs/switch-table.ts';
import { asksForHelp } from '../programs/switches.ts';
import type { Program } from '../prompt-types.ts';
import { messageLine, outputResponse } from '../responses.ts';
import { isOption, stripQuotes } from '../tokens.ts';
import { formatError } from './messages.ts';
import { createJobOperation, toChangeResponse } from './operations.ts';

const install: Program = (call) => {
  const { world, at, words } = call;
  const params = { update: CUMULATIVE_UPDATE_ID, node: at.node };
  const switches = words.filter(isOption).map((word) => word.slice(1).toLowerCase());
  const [path, ...extra] = words.filter((word) => !isOption(word)).map(stripQuotes);
  const isValid =
    switches.includes('quiet') && switches.every((name) => name === 'quiet' || name === 'norestart');
  if (path === undefined || extra.length > 0 || !isValid)
    return outputResponse([messageLine('powershell:wusa.help', params)], asksForHelp(call) ? 0 : 87);
  const files = findFiles(call, path);
  if (typeof files === 'string') return outputResponse([fileErrorLine(files)], 2);
  if (!files.some(({ name, lines }) => name === `${CUMULATIVE_UPDATE_ID}.msu` && lines === undefined))
    return outputResponse([messageLine('powershell:wusa.invalidPackage', params)], 13);
  const restart = !switches.includes('norestart');
  const operation = createJobOperation(
    world,
    { type: 'installUpdate', node: at.node, ...(restart && { restart }) },
    at.node,
  );
  const listWarnings = (now: World) =>
    getUpdateStatus(now, at.node) === 'pendingRestart' && !restart
      ? [messageLine('powershell:wusa.restartRequired', params)]
      : [];
  const change = { operations: [operation], listWarnings };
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

/** Simulates the Windows Update Standalone Installer. Unlike the real one, it waits and shows its progress. */
export const wusa = withSwitchTable(
  'wusa',
  [
    {
      notSimulated: ['uninstall', 'kb=', 'extract=', 'log=', 'forcerestart', 'warnrestart=', 'promptrestart'],
    },
  ],
  install,
);
