import { findNodeByName, pop3AndImap4Services, sameName } from '#domain';
import type { Program } from '../prompt-types.ts';
import { blankLine, commandResponse, messageLine, outputResponse } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';

/** Maps sc.exe keywords to service startup types. */
const startTypes: Readonly<Record<string, 'automatic' | 'manual' | 'disabled'>> = {
  auto: 'automatic',
  demand: 'manual',
  disabled: 'disabled',
};

/**
 * Simulates `sc config POP3Svc start= demand`, which sets a service's startup type (E-23). The space after
 * the equals sign is required.
 */
export const scProgram: Program = ({ world, at, words }) => {
  const [verb = '', typed = '', option = '', value = '', ...more] = words.map(stripQuotes);
  const usage = [messageLine('help.sc')];
  if (verb === '' || verb === '/?') return outputResponse(usage);
  const startType = Object.hasOwn(startTypes, value.toLowerCase())
    ? startTypes[value.toLowerCase()]
    : undefined;
  if (verb.toLowerCase() !== 'config' || option.toLowerCase() !== 'start=' || more.length > 0)
    return outputResponse(usage, 87);
  if (startType === undefined)
    return outputResponse([messageLine('sc.badStart', { word: value }), blankLine, ...usage], 87);
  const service = pop3AndImap4Services.find((name) => sameName(name, typed));
  const hasExchange = findNodeByName(world, at.node)?.exchange != null;
  if (service === undefined || !hasExchange)
    return outputResponse(
      [messageLine('sc.openFailed', { code: 1060 }), blankLine, messageLine('error.e1060')],
      1060,
    );
  return commandResponse({
    commands: [{ type: 'setServiceStartType', node: at.node, service, startType }],
    getOutput: () => [messageLine('sc.done')],
  });
};
