import type { ProgramEntry, ProgramResponse, ShellState } from '../prompt-types.ts';
import { notRecognizedResponse } from '../responses.ts';

/** Maps the file that starts a console to its console ID and any other file names. */
const consoleFiles = {
  cluadmin: ['cluster-administrator'],
  eventvwr: ['event-viewer', 'eventvwr.msc'],
  'services.msc': ['services'],
  'compmgmt.msc': ['computer-management'],
  'diskmgmt.msc': ['disk-management'],
  'dsa.msc': ['users-and-computers'],
  'secpol.msc': ['local-security-policy'],
  'ncpa.cpl': ['network-connections'],
  'sysdm.cpl': ['system-properties'],
  'timedate.cpl': ['date-and-time'],
  'iscsicpl.cpl': ['iscsi-initiator'],
  sysocmgr: ['windows-components'],
  'appwiz.cpl': ['add-remove-programs'],
  'dnsmgmt.msc': ['dns', 'winsmgmt.msc'],
  inetmgr: ['iis-manager', 'iis.msc'],
  nlbmgr: ['nlb-manager'],
  taskmgr: ['task-manager'],
  'exchange system manager.msc': ['exchange-system-manager'],
  goexchange: ['goexchange'],
} as const;

/** Whether this server's desktop offers the console. */
export const offersConsole = ({ consoles }: ShellState, id: string): boolean =>
  consoles?.includes(id) ?? true;

/** Add or Remove Programs also contains the Windows Components Wizard, which a level can offer alone. */
function openConsole(at: ShellState, name: string, id: string): ProgramResponse {
  const ids = id === 'add-remove-programs' ? [id, 'windows-components'] : [id];
  const opensConsole = ids.find((one) => offersConsole(at, one));
  return opensConsole === undefined ? notRecognizedResponse(name) : { opensConsole };
}

const withoutExtension = (name: string): string => name.replace(/\.\w+$/, '');

/** The program table entries that open a console. Each name also works without its extension. */
export const consolePrograms: Readonly<Record<string, ProgramEntry>> = Object.fromEntries(
  Object.entries(consoleFiles).map(([name, [id, ...others]]): [string, ProgramEntry] => [
    name,
    {
      run: ({ at }) => openConsole(at, name, id),
      summary: `prompt-system:console.${id}`,
      aliases: [...others, ...[name, ...others].map(withoutExtension)],
      console: id,
      stderrFromExitCode: 1,
    },
  ]),
);
