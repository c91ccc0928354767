import type { Program } from '../prompt-types.ts';
import {
  blankLine,
  commandResponse,
  notRecognizedResponse,
  outputResponse,
  systemLine,
} from '../responses.ts';
import { stripQuotes } from '../tokens.ts';
import { offersConsole } from './consoles.ts';
import { asksForHelp } from './switches.ts';

const WIZARD = 'exchange-service-pack';

/**
 * Simulates update.exe from an Exchange service pack (Y-9). Without a switch, it opens the wizard. Each real
 * service pack has its own update.exe, so `/SP:n`, which selects one and runs unattended, is [SIM].
 */
export const exchangeUpdateProgram: Program = (call) => {
  const { at } = call;
  if (!offersConsole(at, WIZARD)) return notRecognizedResponse('update');
  if (asksForHelp(call)) return outputResponse([systemLine('help.update')]);
  const [word, extra] = call.words.map(stripQuotes);
  if (word === undefined) return { opensConsole: WIZARD };
  const number = /^[/-]sp:([12])$/i.exec(word)?.[1];
  const invalid = number === undefined ? word : extra;
  if (invalid !== undefined)
    return outputResponse(
      [systemLine('update.badSwitch', { word: invalid }), blankLine, systemLine('help.update')],
      87,
    );
  const pack = number === '1' ? 1 : 2;
  return commandResponse({
    commands: [{ type: 'installExchangeServicePack', node: at.node, pack }],
    getOutput: () => [systemLine('update.started', { node: at.node, pack })],
    tellsWarnings: true,
  });
};
