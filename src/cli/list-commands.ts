import { commandKey } from '#content';
import { type CommandType, commandSpecs } from '#domain';
import { english } from '#i18n/english';
import { fieldsOf } from '#levels';
import { exitCodes, type JsonOption, type Output } from './output.ts';

/** Runs `sim commands`, which lists every command, its fields and where to find it in the interface. */
export function listCommands({ json }: JsonOption, output: Output): number {
  const list = (Object.keys(commandSpecs) as CommandType[]).map((type) => {
    const spec = commandSpecs[type];
    return {
      type,
      title: english(commandKey(type), {}),
      place: spec.place,
      prompt: spec.prompt ?? null,
      fields: fieldsOf(spec.schema()),
    };
  });
  if (json) {
    output.line(JSON.stringify(list, null, 2));
    return exitCodes.ok;
  }
  for (const { type, title, place, prompt, fields } of list) {
    output.line(`${type}: ${title}`);
    output.line(`  ${place}${prompt === null ? '' : `; ${prompt}`}`);
    for (const { name, type: kind, optional } of fields) {
      output.line(`    ${name}${optional ? '?' : ''}: ${kind}`);
    }
  }
  return exitCodes.ok;
}
