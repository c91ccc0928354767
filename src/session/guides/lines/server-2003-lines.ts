// The lines for the programs and devices that only Windows Server 2003 has in the simulator.
import { findNodeByName, runningJobs } from '#domain/selectors';
import { findController } from './directory-lines.ts';
import { type LineTable, NO_LINES } from './line.ts';
import { cmd } from './quoting.ts';
import { diskpart, isLetter } from './windows-lines.ts';

/** Shutdown Event Tracker requires a reason. This one is "Other (Planned)". */
const NOW = '/t 0 /d p:0:0';

/** A static mapping has a record for each of the Workstation, Messenger and Server services. */
const WINS_SUFFIXES = ['00', '03', '20'];

const startTypes = { automatic: 'auto', manual: 'demand', disabled: 'disabled' };

export const server2003Lines: LineTable = {
  restartComputer: () => [`shutdown /r ${NOW}`],
  shutDownComputer: () => [`shutdown /s ${NOW}`],
  shutDownOldServer: ({ address }) => [
    /^[\d.]+$/.test(address) ? `shutdown /s /m \\\\${address} ${NOW}` : null,
  ],
  restoreUser: ({ name }) => [cmd`adrestore -r ${name}`],
  setServiceStartType: ({ service, startType }) => [`sc config ${service} start= ${startTypes[startType]}`],
  controlVirusScanner: ({ action }) => [action === 'uninstall' ? null : `net ${action} VirusScanner`],
  disableOffloading: () => ['netsh interface ip set chimney disabled'],
  deleteWinsMapping: ({ node, name }, world) =>
    WINS_SUFFIXES.map(
      (suffix) =>
        cmd`netsh wins server \\\\${findController(world, node)} delete name Name=${name} EndChar=${suffix}`,
    ),
  setLocalDriveLetter({ node, drive, letter }, world) {
    const current = findNodeByName(world, node)?.localDrives?.[drive]?.letter;
    if (!isLetter(current)) return NO_LINES;
    return diskpart(`select volume ${current}`, letter === '' ? 'remove' : `assign letter=${letter}`);
  },
  writeDiskSignature: ({ disk, signature }) => [cmd`dumpcfg /s ${signature} ${disk}`],
  stopVolumeCheck({ node, disk }, world) {
    const computer = findNodeByName(world, node);
    const checks = (computer === undefined ? [] : runningJobs(world, computer)).filter(
      ({ jobKind }) => jobKind === 'checkVolume' || jobKind === 'repairVolume',
    );
    return [disk === undefined || checks.length === 1 ? 'taskkill /f /im chkdsk.exe' : null];
  },
  // A tape is selected by the name of its media pool, and an ASR backup set needs the wizard.
  backUpNode: ({ kind, media }) => [
    kind === 'systemState' && media.includes('\\')
      ? cmd`ntbackup backup systemstate /j "System State" /f ${media}`
      : null,
  ],
  restartIis: () => ['iisreset'],
  controlNlbHost: ({ action }) => [`nlb ${action}`],
  controlNlbPort: ({ action, port }) => [`nlb ${action} ${port}`],
};
