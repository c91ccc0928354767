import { findNodeByName, sameName } from '#domain/selectors';
import { listShares } from '../files/shares.ts';
import type { ProgramCall, ProgramResponse } from '../prompt-types.ts';
import { renderOutput } from '../render.ts';
import { messageLine, outputResponse, systemLine, tableOutput } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';
import { netErrorResponse } from './net-service.ts';

/** Simulates `net share [name]`, which lists the local shares or describes one. */
export function netShare({ world, at, reader }: ProgramCall, words: readonly string[]): ProgramResponse {
  const node = findNodeByName(world, at.node);
  const [name, ...more] = words.map(stripQuotes);
  if (node === undefined || more.length > 0 || /[=/]/.test(name ?? ''))
    return outputResponse([systemLine('help.netShare')], 1);
  const shares = listShares(world, node).map((share) => ({
    ...share,
    remark: renderOutput([share.remark], reader).join(''),
  }));
  if (name === undefined) {
    const table = tableOutput(
      [
        { header: 'prompt-system:share.name', width: 12 },
        { header: 'prompt-system:share.resource', width: 31 },
        { header: 'prompt-system:share.remark', width: 30 },
      ],
      shares.map((share) => [share.name, share.path, share.remark]),
    );
    return outputResponse([table, messageLine('net.done')]);
  }
  const share = shares.find((each) => sameName(each.name, name));
  if (share === undefined) return netErrorResponse(2310);
  const { path, remark } = share;
  const limit = share.maxUsers ?? reader.text('prompt-system:share.noLimit', {});
  return outputResponse([
    systemLine('share.details', { name: share.name, path, remark, limit }),
    messageLine('net.done'),
  ]);
}
