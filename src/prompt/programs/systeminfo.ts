import { findNodeByName } from '#domain/selectors';
import type { Program, PromptOutputItem, PromptOutputText } from '../prompt-types.ts';
import { blankLine, messageLine, outputResponse, rawLine } from '../responses.ts';
import type { PromptMessageKey } from '../text-keys.ts';

const row = (label: PromptMessageKey, value: PromptOutputText): PromptOutputItem => ({
  kind: 'field',
  label,
  value,
});

/** Simulates `systeminfo`, which prints the host name, Windows edition, service pack and domain. */
export const systeminfo: Program = ({ world, at, words }) => {
  const node = findNodeByName(world, at.node);
  if (node === undefined || node.edition === 'none') return outputResponse([], 1);
  if (words.length > 0) return outputResponse([messageLine('help.systeminfo')], words[0] === '/?' ? 0 : 1);
  const version =
    node.servicePack === undefined
      ? rawLine('5.2.3790 Build 3790')
      : messageLine('systeminfo.version', { pack: node.servicePack });
  return outputResponse([
    blankLine,
    row('systeminfo.host', rawLine(node.name)),
    row('systeminfo.system', messageLine(`systeminfo.edition.${node.edition}`)),
    row('systeminfo.versionLabel', version),
    row('systeminfo.domain', rawLine(node.domain ?? node.workgroup ?? 'WORKGROUP')),
  ]);
};
