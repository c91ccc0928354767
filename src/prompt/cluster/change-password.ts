import { validateCommand } from '#domain';
import { findClusterServiceAccount, isRunningAsClusterMember, listClusterNodes } from '#domain/selectors';
import type { ProgramResponse, PromptOutputItem } from '../prompt-types.ts';
import {
  commandResponse,
  messageLine,
  outputResponse,
  systemErrorResponse,
  systemLine,
} from '../responses.ts';
import { splitList } from '../tokens.ts';
import { usageErrorResponse } from './cluster-command-line.ts';
import { hasOption, type SubcommandCall } from './options.ts';

/** Implements `cluster /changepassword:new[,old] [/skipdc] [/force] [/test] [/quiet]` (O-20 to O-23). */
export function changePassword(call: SubcommandCall): ProgramResponse {
  const skipDirectory = hasOption(call, 'skipDc');
  const [password = '', oldPassword = skipDirectory ? '' : undefined, ...more] = splitList(
    call.uses.find(([id]) => id === 'changePass')?.[1].value ?? '',
  );
  if (oldPassword === undefined || more.length > 0) return rejectPasswords(call, password);
  const force = hasOption(call, 'force');
  const command = { type: 'changeServicePassword', password, oldPassword, force, skipDirectory } as const;
  // A test that would fail is submitted, so that it reports the same error as a real attempt (O-21).
  if (hasOption(call, 'test') && validateCommand(call.world, command).ok)
    return outputResponse([...listResults(call, 'Ready'), messageLine('cluster.passwordTested')]);
  return commandResponse({
    commands: [command],
    opening: [messageLine('cluster.changingPassword')],
    getOutput: () => [...listResults(call, 'Changed'), messageLine('cluster.passwordChanged')],
    mapErrorCode: (code) => (code === 87 ? 2245 : code),
    tellsWarnings: true,
  });
}

/** An unquoted `&` cuts off the line, and the shortened password usually violates the policy (O-23). */
function rejectPasswords({ world }: SubcommandCall, password: string): ProgramResponse {
  const name = findClusterServiceAccount(world)?.name ?? '';
  const result = validateCommand(world, {
    type: 'resetPassword',
    name,
    password,
    mustChangePassword: false,
  });
  return !result.ok && result.reason === 'password.tooShort'
    ? systemErrorResponse(2245, messageLine('usage.twoPasswords'))
    : usageErrorResponse('cluster', 'usage.twoPasswords');
}

/** Reports the result for the domain and for each node. */
function listResults(call: SubcommandCall, result: 'Ready' | 'Changed'): readonly PromptOutputItem[] {
  if (hasOption(call, 'quiet')) return [];
  const { world } = call;
  const domain = world.directory.netbiosName;
  return [
    systemLine(`password.domain${hasOption(call, 'skipDc') ? 'Skipped' : result}`, { domain }),
    ...listClusterNodes(world).map(({ id, name }) =>
      systemLine(`password.node${isRunningAsClusterMember(world, id) ? result : 'Skipped'}`, { node: name }),
    ),
  ];
}
