import { createUnreadableYamlFile, parseYaml, type YamlFile } from '#authoring';
import { decodeText, findSizeError, yamlLimits } from '#files';

/** Parses a YAML file that the user selected. A file over the size limit is rejected without being read. */
export async function parseYamlUpload(file: File): Promise<YamlFile> {
  const tooLarge = findSizeError(file.size, yamlLimits);
  if (tooLarge !== null) return createUnreadableYamlFile(file.name, tooLarge);
  const text = decodeText(new Uint8Array(await file.arrayBuffer()));
  return text.ok
    ? parseYaml(text.value, file.name, 'mixed')
    : createUnreadableYamlFile(file.name, text.error);
}
