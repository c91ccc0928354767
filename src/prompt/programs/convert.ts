import { findNodeByName } from '#domain/selectors';
import { findMountedVolume } from '../files/drives.ts';
import type { Program } from '../prompt-types.ts';
import { commandResponse, messageLine, outputResponse } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';

/**
 * Simulates `convert drive: /fs:ntfs`, which converts a FAT32 volume without data loss. Cluster disks require
 * NTFS (L-32).
 */
export const convertProgram: Program = ({ world, at, words }) => {
  const args = words.map((word) => stripQuotes(word).toLowerCase());
  const invalidArg = args.find((word) => !/^([a-z]:|\/(fs:\w+|\?))$/.test(word));
  if (invalidArg !== undefined)
    return outputResponse([messageLine('chkdsk.badParameter', { word: invalidArg })], 1);
  const letter = args
    .find((word) => word.endsWith(':'))
    ?.slice(0, 1)
    .toUpperCase();
  const fileSystem = args.find((word) => word.startsWith('/fs:'))?.slice(4);
  if (args.includes('/?')) return outputResponse([messageLine('help.convert')]);
  if (letter === undefined || fileSystem === undefined)
    return outputResponse([messageLine('help.convert')], 1);
  if (fileSystem !== 'ntfs') return outputResponse([messageLine('convert.onlyNtfs')], 1);
  const node = findNodeByName(world, at.node);
  const disk = findMountedVolume(world, node, letter);
  if (node === undefined || disk === undefined) return outputResponse([messageLine('chkdsk.noVolume')], 1);
  if (disk.fileSystem === 'NTFS') return outputResponse([messageLine('convert.already', { letter })], 1);
  return commandResponse({
    commands: [{ type: 'convertFileSystem', node: node.name, disk: disk.number }],
    opening: [messageLine('chkdsk.type', { fileSystem: disk.fileSystem })],
    getOutput: () => [messageLine('convert.complete')],
    formatError: () => [messageLine('chkdsk.inUse')],
  });
};
