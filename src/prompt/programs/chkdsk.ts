import { findDiskByLetter, findDiskResource, findNodeByName, listNodesWithDiskMounted } from '#domain';
import type { Program } from '../prompt-types.ts';
import { blankLine, messageLine, outputResponse } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';

/** The size that chkdsk reports for the system drive, C:. */
const SYSTEM_DRIVE_MB = 34_700;

/** Simulates `chkdsk [drive:] [/f]`. A volume that is online in the cluster cannot be locked for repair. */
export const chkdsk: Program = ({ world, at, words }) => {
  const args = words.map((word) => stripQuotes(word).toLowerCase());
  if (args.includes('/?')) return outputResponse([messageLine('help.chkdsk')]);
  const invalidArg = args.find((word) => !/^([a-z]:|\/[frxvic])$/.test(word));
  if (invalidArg !== undefined)
    return outputResponse([messageLine('chkdsk.badParameter', { word: invalidArg })], 3);
  const drive = args.find((word) => word.endsWith(':')) ?? at.cwd.slice(0, 2).toLowerCase();
  const letter = drive.slice(0, 1).toUpperCase();
  const repairs = args.some((word) => ['/f', '/r', '/x'].includes(word));
  const node = findNodeByName(world, at.node);
  const disk = letter === 'C' ? undefined : findDiskByLetter(world, letter);
  const isMounted =
    disk !== undefined && node !== undefined && listNodesWithDiskMounted(world, disk.id).includes(node.id);
  if (letter !== 'C' && !isMounted) return outputResponse([messageLine('chkdsk.noVolume')], 3);
  const { fileSystem = 'NTFS', label = 'System' } = disk?.volume ?? {};
  const heading = [messageLine('chkdsk.type', { fileSystem }), messageLine('chkdsk.label', { label })];
  if (repairs && (disk === undefined || findDiskResource(world, disk.id) !== undefined))
    return outputResponse([...heading, messageLine('chkdsk.inUse')], 3);
  const kb = (disk?.sizeMb ?? SYSTEM_DRIVE_MB) * 1024;
  return outputResponse([
    ...heading,
    ...(repairs ? [] : [blankLine, messageLine('chkdsk.readOnly')]),
    blankLine,
    ...[1, 2, 3].map((stage) => messageLine(`chkdsk.stage${stage as 1 | 2 | 3}`)),
    blankLine,
    messageLine('chkdsk.clean'),
    messageLine('chkdsk.total', { kb }),
  ]);
};
