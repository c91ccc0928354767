import type { World } from '#domain';
import { findNodeByName, getControllerName, listDomainControllers } from '#domain/selectors';
import type { Program, ShellState } from '../prompt-types.ts';
import { outputResponse, preformatted, systemLine } from '../responses.ts';
import { notSimulatedResponse } from './switch-table.ts';
import { asksForHelp } from './switches.ts';

const WINDOWS = 'C:\\WINDOWS';

/** Lists a command prompt's environment variables. Those that the user has set replace the others. */
export function listVariables(
  world: World,
  at: ShellState,
): readonly (readonly [name: string, value: string])[] {
  const node = findNodeByName(world, at.node);
  const [controller] = listDomainControllers(world);
  const isInDomain = node?.domain !== null && controller !== undefined;
  const variables = {
    ALLUSERSPROFILE: 'C:\\Documents and Settings\\All Users',
    ClusterLog: node?.clusterMember === true ? `${WINDOWS}\\Cluster\\cluster.log` : '',
    CommonProgramFiles: 'C:\\Program Files\\Common Files',
    COMPUTERNAME: at.node,
    ComSpec: `${WINDOWS}\\system32\\cmd.exe`,
    HOMEDRIVE: 'C:',
    LOGONSERVER: `\\\\${isInDomain ? getControllerName(world, controller) : at.node}`,
    OS: 'Windows_NT',
    Path: `${WINDOWS}\\system32;${WINDOWS}`,
    ProgramFiles: 'C:\\Program Files',
    SystemDrive: 'C:',
    SystemRoot: WINDOWS,
    TEMP: `${WINDOWS}\\Temp`,
    TMP: `${WINDOWS}\\Temp`,
    USERDNSDOMAIN: isInDomain ? world.directory.domain.toUpperCase() : '',
    USERDOMAIN: isInDomain ? world.directory.netbiosName : at.node,
    USERNAME: 'Administrator',
    USERPROFILE: 'C:\\Documents and Settings\\Administrator',
    windir: WINDOWS,
  };
  const all = [...Object.entries(variables), ...(at.variables ?? [])];
  return [...new Map(all.map((entry) => [entry[0].toUpperCase(), entry])).values()].filter(
    ([, value]) => value !== '',
  );
}

/** Replaces each `%name%` in a command line. An unknown name stays as it is. */
export function expandVariables(line: string, world: World, at: ShellState): string {
  return line.replaceAll(/%(\w+)%/g, (whole, name: string) => {
    const variables = [...listVariables(world, at), ['ERRORLEVEL', String(at.errorLevel)], ['CD', at.cwd]];
    return variables.find(([one]) => one?.toUpperCase() === name.toUpperCase())?.[1] ?? whole;
  });
}

/** Simulates `set [prefix]` and `set name=[value]`. The whole argument can be quoted. */
export const setProgram: Program = (call) => {
  const { world, at, rest } = call;
  if (asksForHelp(call)) return outputResponse([systemLine('help.set')]);
  const [, name = '', value] = /^\s*([^=]*)(?:=(.*))?$/s.exec(rest.replace(/^\s*"(.*)"\s*$/s, '$1')) ?? [];
  if (/^\/[ap]/i.test(name)) return notSimulatedResponse('set', name.slice(0, 2));
  if (value !== undefined && name !== '') {
    const others = (at.variables ?? []).filter(([one]) => one.toUpperCase() !== name.toUpperCase());
    return { place: { ...at, variables: [...others, [name, value]] } };
  }
  const lines = listVariables(world, at)
    .filter(([one]) => one.toUpperCase().startsWith(name.trim().toUpperCase()))
    .map((entry) => entry.join('='))
    .toSorted((a, b) => (a.toUpperCase() < b.toUpperCase() ? -1 : 1));
  return lines.length === 0
    ? outputResponse([systemLine('set.undefined', { name: name.trim() })], 1)
    : outputResponse([preformatted(lines)]);
};
