import { commandNameKey, describeCommandPlace } from '#content';
import { translateEnglish } from '#courseware/translate';
import { type CommandType, commandSpecs } from '#domain';
import { listSchemaFields } from '#levels';
import { exitCodes, type JsonOption, type Output } from './output.ts';

/** Lists every command, its fields and where to find it in the interface. */
export function listCommandDescriptions() {
  return (Object.keys(commandSpecs) as CommandType[]).map((type) => {
    const spec = commandSpecs[type];
    return {
      type,
      title: translateEnglish(commandNameKey(type), {}),
      place: describeCommandPlace({ type }, translateEnglish),
      prompt: spec.prompt ?? null,
      fields: listSchemaFields(spec.schema()),
    };
  });
}

/** Runs `sim commands`. */
export function printCommandReference({ json }: JsonOption, output: Output): number {
  const list = listCommandDescriptions();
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
