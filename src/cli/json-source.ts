import { createUnreadableYamlFile, parseYaml, type YamlFile } from '#authoring';
import { displayPath, readJsonFileAsText } from '#courseware';
import { yamlLimits } from '#files';

/**
 * Reads a JSON file, keeping source locations for error messages. JSON is a subset of YAML, so the YAML
 * parser supplies the locations, and the limits for YAML files apply.
 */
export function readJsonWithLocations(path: string): YamlFile {
  const file = displayPath(path);
  const read = readJsonFileAsText(path, yamlLimits);
  if (!read.ok) return createUnreadableYamlFile(file, read.error);
  // Replace no-break spaces, with which text copied from a web page is often indented.
  const text = read.value.replaceAll('\u00a0', ' ').replace(/\r\n?/g, '\n');
  const parsed = parseYaml(text.replaceAll('\t', ' '), file);
  const message = syntaxError(text);
  if (message === null) {
    const warnings = parsed.problems.filter(({ code }) => code === 'yaml.duplicate');
    return { ...parsed, value: JSON.parse(text), problems: [], warnings };
  }
  if (parsed.problems.some(({ code }) => ['file.empty', 'file.character', 'yaml.fence'].includes(code)))
    return parsed;
  const lines = text.slice(0, errorOffset(text, message)).split('\n');
  const detail = message.replace(/(?: in JSON)? at position \d+.*|, (?:\.\.\.)?".*/s, '');
  const column = (lines.at(-1)?.length ?? 0) + 1;
  return createUnreadableYamlFile(file, {
    line: lines.length,
    column,
    code: 'file.json',
    params: { detail },
  });
}

function syntaxError(text: string): string | null {
  try {
    JSON.parse(text);
    return null;
  } catch (error) {
    return (error as SyntaxError).message;
  }
}

/**
 * Returns the offset of a JSON syntax error. Node gives no position for an unexpected token, so that case
 * searches for the shortest prefix with the same error.
 */
function errorOffset(text: string, message: string): number {
  const position = / at position (\d+)/.exec(message)?.[1];
  if (position !== undefined) return Number(position);
  let [low, high] = [0, text.length];
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (syntaxError(text.slice(0, middle + 1))?.startsWith('Unexpected token')) high = middle;
    else low = middle + 1;
  }
  return low;
}
