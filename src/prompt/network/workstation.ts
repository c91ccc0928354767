import type { Program } from '../prompt-types.ts';
import { outputResponse } from '../responses.ts';
import { line } from './output.ts';
import { findSender } from './reachability.ts';

/** The programs that do not need a simulated server. */
const workstationPrograms = [
  'cls',
  'echo',
  'exit',
  'find',
  'hostname',
  'nbtstat',
  'nslookup',
  'ping',
  'telnet',
  'tracert',
];

/** Returns the program for a name. On a workstation, `help` and the server tools list what is available. */
export function restrictOnWorkstation(name: string, program: Program): Program {
  if (workstationPrograms.includes(name)) return program;
  const names = workstationPrograms.join(', ').toUpperCase();
  return (call) =>
    findSender(call.world, call.at)?.kind === 'workstation'
      ? outputResponse([line('workstationPrograms', { names })], name === 'help' ? 0 : 1)
      : program(call);
}
