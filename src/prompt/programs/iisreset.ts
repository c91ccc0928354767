import { failWith, line, rejectArgument, serverProgram } from '../network/output.ts';
import { commandResponse } from '../responses.ts';
import { findServer } from './remote-server.ts';

/** Simulates `iisreset [computer] [/restart] [/noforce]` (J-27). */
export const iisreset = serverProgram('help.iisreset', (call) => {
  const [name, extra] = call.args.filter((arg) => !/^[/-]restart$/i.test(arg));
  const unknown = name !== undefined && /^[/-]/.test(name) ? name : extra;
  if (unknown !== undefined) return rejectArgument(unknown, 'help.iisreset');
  const server = findServer(call, name);
  if (server === undefined) return failWith('iisreset.unreachable', { name: name ?? '' });
  return commandResponse({
    commands: [{ type: 'restartIis', node: server.name }],
    getOutput: () => [line('iisreset.restarted', { name: server.name })],
    formatError: () => [],
    mapErrorCode: () => 1,
  });
});
