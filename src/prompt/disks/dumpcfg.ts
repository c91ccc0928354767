import type { ComputerNode } from '#domain';
import { findNodeByName } from '#domain/selectors';
import { asksForHelp } from '../programs/switches.ts';
import type { Program, ProgramCall, PromptOutputItem } from '../prompt-types.ts';
import { blankLine, commandResponse, outputResponse, systemLine } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';
import { formatSize, listDiskViews } from './disk-views.ts';

/** Simulates the Resource Kit's `dumpcfg [/s signature disk]`, which lists or writes disk signatures (H-31). */
export const dumpcfg: Program = (call) => {
  if (asksForHelp(call)) return outputResponse([systemLine('help.dumpcfg')]);
  const node = findNodeByName(call.world, call.at.node);
  if (node === undefined) return outputResponse([], 1);
  if (call.words.length === 0) return outputResponse(listConfiguration(call, node));
  const [, typed, number] = /^[/-]s:? ?(\S+) (\d{1,4})$/i.exec(call.words.map(stripQuotes).join(' ')) ?? [];
  if (typed === undefined) return outputResponse([systemLine('help.dumpcfg')], 1);
  const disk = Number(number);
  if (listDiskViews(call.world, node).some((view) => view.number === disk && !view.isShared))
    return outputResponse([systemLine('dumpcfg.localDisk', { disk })], 1);
  // cluster.exe prints a signature with the 0x prefix and without leading zeros.
  const signature = (/^0x([0-9a-f]+)$/i.exec(typed)?.[1]?.padStart(8, '0') ?? typed).toUpperCase();
  return commandResponse({
    commands: [{ type: 'writeDiskSignature', node: node.name, disk, signature }],
    getOutput: () => [systemLine('dumpcfg.written', { disk, signature })],
    formatError: () => [systemLine('dumpcfg.failed')],
    mapErrorCode: () => 1,
  });
};

function listConfiguration({ world }: ProgramCall, node: ComputerNode): readonly PromptOutputItem[] {
  const disks = listDiskViews(world, node);
  return [
    systemLine('dumpcfg.system', { node: node.name }),
    ...disks.flatMap(({ number, signature, isReadable }) => [
      systemLine('dumpcfg.disk', { number }),
      signature === null
        ? systemLine(isReadable ? 'dumpcfg.noSignature' : 'dumpcfg.unreadable')
        : systemLine('dumpcfg.signature', { signature }),
      blankLine,
    ]),
    systemLine('dumpcfg.volumes'),
    ...disks
      .flatMap(({ number, volume }) => (volume === null ? [] : [{ ...volume, disk: number }]))
      .map(({ disk, letter, path, fileSystem, sizeMb }, number) =>
        systemLine('dumpcfg.volume', {
          number,
          disk,
          fileSystem,
          path: letter === '' ? path || '-' : `${letter}:`,
          size: formatSize(sizeMb),
        }),
      ),
  ];
}
